// The ethics advice page for everyone who works in the province: the ethical standards, published advice, and the
// user's own questions with their answers.
import {can, type Deps} from '#core'
import {forbidden, orNotFound} from '#lib'
import {showDeletedRecord} from '#services/disposal'
import {
  type Ctx,
  createRecordByIdLoader,
  field,
  formGroup,
  pageHead,
  type Routes,
  show,
  translatorFor,
  withdrawalForm,
} from '#web'
import {findDutyProvinceId} from '../duty.store.ts'
import {
  answerEthicsQuestion,
  askEthicsQuestion,
  canWithdrawEthicsAdvice,
  ethicsAdviceWithdrawal,
} from './ethics.actions.ts'
import {ethicsQuestions, findOfficialProvinceId, listPublishedAdvice} from './ethics.store.ts'
import {ethicsPath, ethicsQuestionPath, ethicsQuestionSubject, ethicsStandardsInForce} from './ethics.ts'

const maxTextLength = 4000

async function requireUserProvince(ctx: Ctx, {db}: Deps): Promise<string> {
  const {actor, ability} = ctx.state.caller
  const [own] = actor.officialId ? await findOfficialProvinceId(db, {id: actor.officialId}) : []
  return orNotFound(own?.provinceId ?? (await findDutyProvinceId(db, ability)))
}

export function ethicsAdviceRoutes(router: Routes, deps: Deps): void {
  router.get(ethicsPath, (ctx) => showAdvice(ctx, deps))
  const form = formGroup(router, deps, {
    messages: 'advice',
    above: (_, t) => [{label: t('ethics.way.advice'), href: ethicsPath}],
  })
  form('ask', {
    path: ethicsQuestionPath('new'),
    load: (ctx) => requireUserProvince(ctx, deps),
    page: (_, t) => ({title: t('advice.ask'), lead: t('advice.askLead'), verb: t('advice.ask')}),
    fields: {question: field.textarea(maxTextLength, {label: 'advice.question', rows: 6})},
    run: (tx, unitId, {question}) => askEthicsQuestion(tx, unitId, question),
    flash: 'advice.asked',
    created: true,
  })
  router.get(ethicsQuestionPath(':id'), (ctx) => showQuestion(ctx, deps))
  form('withdrawal', {
    path: `${ethicsQuestionPath(':id')}/withdrawal`,
    async load(ctx: Ctx) {
      const row = await createRecordByIdLoader(deps, ethicsQuestions, 'read')(ctx)
      if (!canWithdrawEthicsAdvice(ctx.state.caller, row)) throw forbidden()
      return row
    },
    ...withdrawalForm(deps, ethicsAdviceWithdrawal),
    lead: ({question, answer}) => ({text: answer ?? question}),
  })
  const answerable = createRecordByIdLoader(deps, ethicsQuestions, 'answer')
  form('reply', {
    path: `${ethicsQuestionPath(':id')}/answer`,
    load: answerable,
    page: ({question}, t) => ({title: t('advice.reply'), lead: question, verb: t('advice.reply')}),
    fields: {
      answer: field.textarea(maxTextLength, {label: 'advice.answer', rows: 6}),
      forAll: field.textarea(maxTextLength, {label: 'advice.forAll', help: 'advice.forAllHelp', optional: true}),
    },
    values: (row) => row,
    version: ({version}) => version,
    run: (tx, {id}, input, {version}) => answerEthicsQuestion(tx, id, version, input),
    flash: 'dutyItem.said',
  })
}

async function showQuestion(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await ethicsQuestions.one(deps.db, ctx.state.caller.ability, String(ctx.params.id))
  if (!row)
    return showDeletedRecord(ctx, deps, ethicsQuestionSubject, {
      label: translatorFor(ctx)('advice.one'),
      href: ethicsPath,
    })
  ctx.status = 303
  ctx.redirect(`${ethicsPath}#q-${row.id}`)
}

async function showAdvice(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  const t = translatorFor(ctx)
  const unitId = await requireUserProvince(ctx, deps)
  const allQuestions = await ethicsQuestions
    .all(deps.db, ability)
    .where('withdrawnOn', 'is', null)
    .orderBy('id', 'desc')
    .execute()
  const {citation, standards} = ethicsStandardsInForce(deps.clock.today())
  show(ctx, deps, 'duties/ethics/advice', {
    ...pageHead(t('ethics.way.advice')),
    ask: ethicsQuestionPath('new'),
    source: t('ethics.standardsOf', citation),
    standards,
    advice: (await listPublishedAdvice(deps.db, unitId)).map(({forAll}) => forAll),
    questions: allQuestions
      .toSorted((one, other) => Number(one.answer !== null) - Number(other.answer !== null))
      .map((row) => ({
        ...{id: row.id, question: row.question, askedOn: row.askedOn, by: row.recordedByName},
        ...{answer: row.answer, answeredOn: row.answeredOn, answeredBy: row.answeredByName},
        withdrawal: canWithdrawEthicsAdvice(ctx.state.caller, row) ? `${ethicsQuestionPath(row.id)}/withdrawal` : null,
        reply: can(ability, 'answer', ethicsQuestionSubject, row) ? `${ethicsQuestionPath(row.id)}/answer` : null,
      })),
  })
}
