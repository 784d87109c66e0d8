// The ethics advice page for everyone who works in the province: the ethical standards, published advice, and the
// user's own questions with their answers.
import {can, type Deps} from '#core'
import {forbidden, orNotFound} from '#lib'
import {showDeleted} from '#services/disposal'
import {type Ctx, field, formGroup, loadById, pageHead, type Routes, show, translatorFor, withdrawalForm} from '#web'
import {provinceFor} from '../duty.store.ts'
import {adviceWithdrawal, advise, ask, mayWithdraw} from './ethics.actions.ts'
import {adviceForAll, provinceOfOfficial, questions} from './ethics.store.ts'
import {ethicsPath, questionPath, questionSubject, standardsOn} from './ethics.ts'

const most = 4000

async function provinceOf(ctx: Ctx, {db}: Deps): Promise<string> {
  const {actor, ability} = ctx.state.caller
  const [own] = actor.officialId ? await provinceOfOfficial(db, {id: actor.officialId}) : []
  return orNotFound(own?.provinceId ?? (await provinceFor(db, ability)))
}

export function adviceRoutes(router: Routes, deps: Deps): void {
  router.get(ethicsPath, (ctx) => showAdvice(ctx, deps))
  const form = formGroup(router, deps, {
    messages: 'advice',
    above: (_, t) => [{label: t('ethics.way.advice'), href: ethicsPath}],
  })
  form('ask', {
    path: questionPath('new'),
    load: (ctx) => provinceOf(ctx, deps),
    page: (_, t) => ({title: t('advice.ask'), lead: t('advice.askLead'), verb: t('advice.ask')}),
    fields: {question: field.textarea(most, {label: 'advice.question', rows: 6})},
    run: (tx, unitId, {question}) => ask(tx, unitId, question),
    flash: 'advice.asked',
    created: true,
  })
  router.get(questionPath(':id'), (ctx) => showQuestion(ctx, deps))
  form('withdrawal', {
    path: `${questionPath(':id')}/withdrawal`,
    async load(ctx: Ctx) {
      const row = await loadById(deps, questions, 'read')(ctx)
      if (!mayWithdraw(ctx.state.caller, row)) throw forbidden()
      return row
    },
    ...withdrawalForm(deps, adviceWithdrawal),
    lead: ({question, answer}) => ({text: answer ?? question}),
  })
  const answerable = loadById(deps, questions, 'answer')
  form('reply', {
    path: `${questionPath(':id')}/answer`,
    load: answerable,
    page: ({question}, t) => ({title: t('advice.reply'), lead: question, verb: t('advice.reply')}),
    fields: {
      answer: field.textarea(most, {label: 'advice.answer', rows: 6}),
      forAll: field.textarea(most, {label: 'advice.forAll', help: 'advice.forAllHelp', optional: true}),
    },
    values: (row) => row,
    version: ({version}) => version,
    run: (tx, {id}, input, {version}) => advise(tx, id, version, input),
    flash: 'dutyItem.said',
  })
}

async function showQuestion(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await questions.one(deps.db, ctx.state.caller.ability, String(ctx.params.id))
  if (!row) return showDeleted(ctx, deps, questionSubject, {label: translatorFor(ctx)('advice.one'), href: ethicsPath})
  ctx.status = 303
  ctx.redirect(`${ethicsPath}#q-${row.id}`)
}

async function showAdvice(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  const t = translatorFor(ctx)
  const unitId = await provinceOf(ctx, deps)
  const allQuestions = await questions
    .all(deps.db, ability)
    .where('withdrawnOn', 'is', null)
    .orderBy('id', 'desc')
    .execute()
  const {citation, standards} = standardsOn(deps.clock.today())
  show(ctx, deps, 'duties/ethics/advice', {
    ...pageHead(t('ethics.way.advice')),
    ask: questionPath('new'),
    source: t('ethics.standardsOf', citation),
    standards,
    advice: (await adviceForAll(deps.db, unitId)).map(({forAll}) => forAll),
    questions: allQuestions
      .toSorted((one, other) => Number(one.answer !== null) - Number(other.answer !== null))
      .map((row) => ({
        ...{id: row.id, question: row.question, askedOn: row.askedOn, by: row.recordedByName},
        ...{answer: row.answer, answeredOn: row.answeredOn, answeredBy: row.answeredByName},
        withdrawal: mayWithdraw(ctx.state.caller, row) ? `${questionPath(row.id)}/withdrawal` : null,
        reply: can(ability, 'answer', questionSubject, row) ? `${questionPath(row.id)}/answer` : null,
      })),
  })
}
