import type {Deps} from '#core'
import {conflict, notFound} from '#lib'
import {field, formGroup, type Routes} from '#web'
import {agendaItemPath} from '../agenda/agenda-item.ts'
import {findMembersUserMayActFor} from '../agenda/item-members.ts'
import {loadEditableAgendaItem, loadRequestedAgendaItem} from '../agenda/item-reading.ts'
import {
  buildOnBehalfOfMemberField,
  onBehalfOfMemberField,
  paperSubmissionDateField,
  requireMembersUserMayRepresent,
} from '../committee/acting-member.ts'
import {meetingCrumbs} from '../meeting/meeting-reading.ts'
import {
  acknowledgeAnswer,
  answerQuestion,
  askQuestion,
  itemAcceptsQuestions,
  withdrawQuestion,
} from './question.actions.ts'
import {questionDateOrder} from './question.invariants.ts'
import {listItemQuestions} from './question.store.ts'
import {questionsAnchor, questionsPath} from './question.ts'

const questionsRoute = questionsPath({meetingId: ':id', id: ':item'})
const questionRoute = `${questionsRoute}/:question`

const answerField = field.textarea(8000, {optional: true, help: true})

export function questionRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {
    messages: 'itemQuestion',
    load: (ctx) => loadRequestedAgendaItem(ctx, deps),
    above: ({row, item}, t) => [...meetingCrumbs(row, t), {label: item.title, href: agendaItemPath(item)}],
    back: ({item}) => questionsAnchor(item),
  })
  form('ask', {
    path: questionsRoute,
    async load(ctx) {
      const of = await loadRequestedAgendaItem(ctx, deps)
      return {
        ...of,
        acting: requireMembersUserMayRepresent(await findMembersUserMayActFor(deps.db, ctx.state.caller, of)),
      }
    },
    requireOpen(of) {
      if (!itemAcceptsQuestions(of, of.acting.isSecretary)) throw conflict('itemQuestion.problem.closed')
    },
    fields: {memberId: onBehalfOfMemberField, askedOn: paperSubmissionDateField, text: field.textarea(4000)},
    adapt: ({acting}) => ({
      memberId: buildOnBehalfOfMemberField(acting),
      askedOn: acting.isSecretary ? paperSubmissionDateField : null,
    }),
    suggest: () => ({askedOn: deps.clock.today()}),
    check: ({askedOn}) => questionDateOrder.listProblems(deps.clock.today(), {questions: [{askedOn}]}),
    lead: ({item}) => ({title: item.title}),
    page: ({acting}, t) => (acting.isSecretary ? {title: t('itemQuestion.enter')} : {}),
    run: (tx, {item}, input) => askQuestion(tx, item, input),
    created: true,
  })
  form('answer', {
    path: `${questionRoute}/answer`,
    async load(ctx) {
      const of = await loadEditableAgendaItem(ctx, deps)
      const question = (await listItemQuestions(deps.db, of.item.id)).find(({id}) => id === ctx.params.question)
      if (!question) throw notFound()
      return {...of, question}
    },
    fields: {answer: answerField, answeredOn: field.actDay()},
    adapt: ({question}) => (question.answer === null ? {answer: field.textarea(8000)} : {}),
    values: ({question}) => question,
    suggest: ({question}) => ({answeredOn: question.answeredOn ?? deps.clock.today()}),
    version: ({question}) => question.version,
    check: ({answeredOn}, {question}) =>
      questionDateOrder.listProblems(
        deps.clock.today(),
        {questions: [{...question, answeredOn}]},
        {questions: [question]},
      ),
    lead: ({question}) => ({name: question.memberName, text: question.text}),
    run: (tx, {item, question}, input, {version}) => answerQuestion(tx, item, question.id, {...input, version}),
  })
  form('acknowledgement', {
    postTo: `${questionRoute}/acknowledgement`,
    run: (tx, {item}, _, {param, version}) => acknowledgeAnswer(tx, item, param('question'), version),
    flash: null,
  })
  form('withdrawal', {
    postTo: `${questionRoute}/withdrawal`,
    run: (tx, {item}, _, {param}) => withdrawQuestion(tx, item, param('question')),
  })
}
