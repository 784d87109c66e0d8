// The panel on an agenda item's page with members' questions, their answers, and a link to declare an interest.
import {can, translator} from '#core'
import {confirmButton, type PanelLoader} from '#web'
import {agendaItems} from '../agenda/agenda-item.store.ts'
import {agendaItemSubject} from '../agenda/agenda-item.ts'
import {isItemOpenToMembers, listUnrecusedMembers} from '../agenda/item-members.ts'
import {interestDeclarationPath} from '../agenda/recusal.ts'
import {findMembersUserMayRepresent} from '../committee/acting-member.ts'
import {buildOneClickButton} from '../meeting/instant-button.ts'
import {visibleMeeting} from '../meeting/meeting.store.ts'
import {canWithdrawQuestion, isOwnQuestion, itemAcceptsQuestions} from './question.actions.ts'
import {listItemQuestions} from './question.store.ts'
import {questionsPath} from './question.ts'

export const questionPanels: PanelLoader = async ({db}, caller, {subject, id}, lang) => {
  if (subject !== agendaItemSubject) return []
  const item = await agendaItems.one(db, caller.ability, id)
  const row = item && (await visibleMeeting(db, caller.ability, item.meetingId))
  if (!item || !row) return []
  const t = translator(lang)
  const isSecretary = can(caller.ability, 'edit', agendaItemSubject, item)
  const isMember =
    isItemOpenToMembers({row, item}) &&
    findMembersUserMayRepresent(await listUnrecusedMembers(db, {row, item}), caller.actor, false) !== null
  const mayAsk = isMember || (isSecretary && itemAcceptsQuestions({row, item}, true))
  const all = await listItemQuestions(db, id)
  if (all.length === 0 && !mayAsk) return []
  const path = questionsPath(item)
  const model = {
    ask: mayAsk ? {href: path, label: t(isSecretary ? 'itemQuestion.enter' : 'itemQuestion.form.ask.title')} : null,
    declare: isMember ? interestDeclarationPath(item) : null,
    questions: all.map((question) => {
      const {answer, version} = question
      const own = `${path}/${question.id}`
      const isUnread = isOwnQuestion(question, caller) && answer !== null && question.seenAt === null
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
          ? buildOneClickButton({action: `${own}/acknowledgement`, label: t('memberActs.acknowledge'), hidden}, t)
          : null,
        withdraw: canWithdrawQuestion(question, item, caller) ? confirmButton(withdrawal, t) : null,
      }
    }),
  }
  return [{view: 'committee/question/_panel', model}]
}
