import type {Deps} from '#core'
import {conflict, notFound} from '#lib'
import {field, formGroup, type Routes} from '#web'
import {itemPath} from '../agenda/agenda-item.ts'
import {actingOn} from '../agenda/item-members.ts'
import {editableItemOf, itemOf} from '../agenda/item-reading.ts'
import {memberChoice, memberField, notAhead, paperDayField, requireActing} from '../committee/acting-member.ts'
import {meetingCrumbs} from '../meeting/meeting-reading.ts'
import {acknowledgeAnswer, answerQuestion, askQuestion, takesQuestions, withdrawQuestion} from './question.actions.ts'
import {questionsOf} from './question.store.ts'
import {questionsAnchor, questionsPath} from './question.ts'

const all = questionsPath({meetingId: ':id', id: ':item'})
const one = `${all}/:question`

const answerField = field.textarea(8000, {optional: true, help: true})

export function questionRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {
    messages: 'itemQuestion',
    load: (ctx) => itemOf(ctx, deps),
    above: ({row, item}, t) => [...meetingCrumbs(row, t), {label: item.title, href: itemPath(item)}],
    back: ({item}) => questionsAnchor(item),
  })
  form('ask', {
    path: all,
    async load(ctx) {
      const of = await itemOf(ctx, deps)
      return {...of, acting: requireActing(await actingOn(deps.db, ctx.state.caller, of))}
    },
    requireOpen(of) {
      if (!takesQuestions(of, of.acting.isSecretary)) throw conflict('itemQuestion.problem.closed')
    },
    fields: {memberId: memberField, askedOn: paperDayField, text: field.textarea(4000)},
    adapt: ({acting}) => ({memberId: memberChoice(acting), askedOn: acting.isSecretary ? paperDayField : null}),
    suggest: () => ({askedOn: deps.clock.today()}),
    check: ({askedOn}) => notAhead('askedOn', askedOn, deps.clock.today()),
    lead: ({item}) => ({title: item.title}),
    page: ({acting}, t) => (acting.isSecretary ? {title: t('itemQuestion.enter')} : {}),
    run: (tx, {item}, input) => askQuestion(tx, item, input),
    created: true,
  })
  form('answer', {
    path: `${one}/answer`,
    async load(ctx) {
      const of = await editableItemOf(ctx, deps)
      const question = (await questionsOf(deps.db, of.item.id)).find(({id}) => id === ctx.params.question)
      if (!question) throw notFound()
      return {...of, question}
    },
    fields: {answer: answerField, answeredOn: field.actDay()},
    adapt: ({question}) => (question.answer === null ? {answer: field.textarea(8000)} : {}),
    values: ({question}) => question,
    suggest: ({question}) => ({answeredOn: question.answeredOn ?? deps.clock.today()}),
    version: ({question}) => question.version,
    check: ({answeredOn}, {question: {askedOn}}) =>
      answeredOn && answeredOn < askedOn
        ? [{field: 'answeredOn', message: {key: 'itemQuestion.problem.beforeQuestion', values: {askedOn}}}]
        : notAhead('answeredOn', answeredOn, deps.clock.today()),
    lead: ({question}) => ({name: question.memberName, text: question.text}),
    run: (tx, {item, question}, input, {version}) => answerQuestion(tx, item, question.id, {...input, version}),
  })
  form('acknowledgement', {
    postTo: `${one}/acknowledgement`,
    run: (tx, {item}, _, {param, version}) => acknowledgeAnswer(tx, item, param('question'), version),
    flash: null,
  })
  form('withdrawal', {
    postTo: `${one}/withdrawal`,
    run: (tx, {item}, _, {param}) => withdrawQuestion(tx, item, param('question')),
  })
}
