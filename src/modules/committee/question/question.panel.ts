// The panel on an agenda item's page with members' questions, their answers, and a link to declare an interest.
import {can, translator} from '#core'
import {confirmButton, type PanelsFor} from '#web'
import {items} from '../agenda/agenda-item.store.ts'
import {itemSubject} from '../agenda/agenda-item.ts'
import {isAhead, membersFor} from '../agenda/item-members.ts'
import {declarationPath} from '../agenda/recusal.ts'
import {actingAmong} from '../committee/acting-member.ts'
import {visibleMeeting} from '../meeting/meeting.store.ts'
import {press} from '../meeting/press.ts'
import {isOwn, mayWithdraw, takesQuestions} from './question.actions.ts'
import {questionsOf} from './question.store.ts'
import {questionsPath} from './question.ts'

export const questionPanels: PanelsFor = async ({db}, caller, {subject, id}, lang) => {
  if (subject !== itemSubject) return []
  const item = await items.one(db, caller.ability, id)
  const row = item && (await visibleMeeting(db, caller.ability, item.meetingId))
  if (!item || !row) return []
  const t = translator(lang)
  const isSecretary = can(caller.ability, 'edit', itemSubject, item)
  const isMember = isAhead({row, item}) && actingAmong(await membersFor(db, {row, item}), caller.actor, false) !== null
  const mayAsk = isMember || (isSecretary && takesQuestions({row, item}, true))
  const all = await questionsOf(db, id)
  if (all.length === 0 && !mayAsk) return []
  const path = questionsPath(item)
  const model = {
    ask: mayAsk ? {href: path, label: t(isSecretary ? 'itemQuestion.enter' : 'itemQuestion.form.ask.title')} : null,
    declare: isMember ? declarationPath(item) : null,
    questions: all.map((question) => {
      const {answer, version} = question
      const own = `${path}/${question.id}`
      const isUnread = isOwn(question, caller) && answer !== null && question.seenAt === null
      const hidden = {version: String(version)}
      const withdrawal = {
        action: `${own}/withdrawal`,
        label: t('itemQuestion.withdraw'),
        what: t('itemQuestion.withdrawWhat'),
        danger: true as const,
      }
      return {
        id: question.id,
        version,
        name: question.memberName,
        askedOn: question.askedOn,
        text: question.text,
        answer: answer === null ? null : {text: answer, by: question.answeredByName, on: question.answeredOn},
        reply: isSecretary
          ? {href: `${own}/answer`, label: t(answer === null ? 'itemQuestion.reply' : 'itemQuestion.correct')}
          : null,
        acknowledge: isUnread
          ? press({action: `${own}/acknowledgement`, label: t('memberActs.acknowledge'), hidden}, t)
          : null,
        withdraw: mayWithdraw(question, item, caller) ? confirmButton(withdrawal, t) : null,
      }
    }),
  }
  return [{view: 'committee/question/_panel', model}]
}
