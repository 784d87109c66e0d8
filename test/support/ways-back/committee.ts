import type {WayBack} from './way-back.ts'

const item = '/meetings/:id/items/:item'

export const committeeWaysBack: Record<string, WayBack> = {
  agenda_change: {derived: 'It tells the members of a change of an item; a further change adds a row.'},
  agenda_item: [`${item}/edit`, `${item}/withdrawal`, `${item}/correction`, `${item}/wording`, `${item}/reopening`],
  agenda_offer: ['/meetings/offers/:offer/withdrawal', '/committees/:id/proposals/:offer/withdrawal'],
  attendance: ['/meetings/:id/record'],
  ballot: [`${item}/vote`, `${item}/dissents/:ballot/removal`],
  committee: ['/committees/:id/change', '/committees/:id/reopening'],
  committee_member: [
    '/committees/:id/members/:member/change',
    '/committees/:id/members/:member/withdrawal',
    '/committees/:id/members/:member/resumption',
  ],
  item_copy: [`${item}/copies/:copy/correction`],
  item_note: [`${item}/note`],
  item_party: [`${item}/edit`, `${item}/correction`],
  item_question: [`${item}/questions/:question/withdrawal`, `${item}/questions/:question/answer`],
  keeper_recusal: {derived: 'It is found from the people whom the item concerns.'},
  meeting: [
    '/meetings/:id/edit',
    '/meetings/:id/correction',
    '/meetings/:id/record',
    '/meetings/:id/reopening',
    '/meetings/:id/place',
    '/meetings/:id/secrecy',
    '/meetings/:id/withdrawal',
    '/recorded-later/:id/correction',
  ],
  meeting_reply: ['/meetings/:id/members/:member/reply'],
  minutes: ['/meetings/:id/minutes/edit'],
  minutes_comment: ['/meetings/:id/minutes/remarks/:remark/withdrawal', '/meetings/:id/minutes/remarks/:remark/answer'],
  oversight_letter: [
    '/oversight/:id/letters/:letter',
    '/oversight/:id/letters/:letter/answer',
    '/oversight/:id/letters/:letter/removal',
  ],
  oversight_project: ['/oversight/:id/edit', '/oversight/:id/removal'],
  oversight_visit: ['/oversight/:id/visits/:visit', '/oversight/:id/visits/:visit/removal'],
  recusal: [`${item}/recusals/:recusal/lifting`, `${item}/declaration/:recusal/retraction`, `${item}/correction`],
  resolution: [`${item}/vote`, `${item}/vote/withdrawal`, `${item}/wording`],
  resolution_letter: ['/resolutions/:id/letters/:letter', '/resolutions/:id/letters/:letter/removal'],
  resolution_task: ['/resolutions/tasks/:id/correction'],
  resolution_trigram: {derived: 'It is the search index of the resolutions.'},
  visit_remark: ['/oversight/:id/visits/:visit/remarks/:remark/withdrawal'],
}
