import type {WayBack} from './way-back.ts'

const item = '/meetings/:id/items/:item'

export const committeeWaysBack: Record<string, WayBack> = {
  agenda_change: {derived: 'It tells the members of a change of an item; a further change adds a row.'},
  agenda_item: [`${item}/edit`, `${item}/withdrawal`, `${item}/wording`],
  agenda_offer: ['/meetings/offers/:offer/withdrawal'],
  committee: ['/committees/:id/change'],
  committee_member: ['/committees/:id/members/:member/change', '/committees/:id/members/:member/end'],
  keeper_recusal: {derived: 'It is found from the people whom the item concerns.'},
  meeting: [
    '/meetings/:id/edit',
    '/meetings/:id/correction',
    '/meetings/:id/record',
    '/meetings/:id/withdrawal',
    '/recorded-later/:id/correction',
  ],
  meeting_reply: ['/meetings/:id/members/:member/reply'],
  minutes: ['/meetings/:id/minutes/edit'],
  oversight_letter: ['/oversight/:id/letters/:letter', '/oversight/:id/letters/:letter/answer'],
  oversight_project: ['/oversight/:id/edit', '/oversight/:id/removal'],
  oversight_visit: ['/oversight/:id/visits/:visit'],
  recusal: [`${item}/recusals/:recusal/lifting`],
  resolution: [`${item}/vote`, `${item}/wording`],
  resolution_letter: ['/resolutions/:id/letters/:letter'],
  resolution_task: ['/resolutions/tasks/:id/correction'],
}
