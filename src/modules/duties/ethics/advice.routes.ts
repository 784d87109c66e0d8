// The standards and the advice given, for everybody who works in the province; his own questions with their answers.
import {z} from 'zod'
import {can, type Deps, transact} from '#core'
import {forbidden, notFound} from '#lib'
import {showDeleted} from '#services/disposal'
import {
  type Ctx,
  callerOf,
  type FieldDefinition,
  type FormState,
  formPage,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {optionalText, readForm, requiredText} from '#web/fields'
import {provinceFor} from '../duty.store.ts'
import {advise, ask} from './ethics.actions.ts'
import {adviceForAll, officialsNamed, questions} from './ethics.store.ts'
import {ethicsPath, questionPath, questionSubject, standardsOn} from './ethics.ts'

const most = 4000

async function provinceOf(ctx: Ctx, {db}: Deps): Promise<string> {
  const {actor, ability} = ctx.state.caller
  const [own] = (await officialsNamed(db, actor.officialId ? [actor.officialId] : [])).values()
  const unitId = own?.unitId ?? (await provinceFor(db, ability))
  if (!unitId) throw notFound()
  return unitId
}

export function adviceRoutes(router: Routes, deps: Deps): void {
  router.get(ethicsPath, (ctx) => showAdvice(ctx as Ctx, deps))
  formRoute(router, {
    path: questionPath('new'),
    async show(ctx, formState) {
      await provinceOf(ctx, deps)
      const fields: FieldDefinition[] = [
        {name: 'question', kind: 'textarea', label: 'advice.question', max: most, rows: 6},
      ]
      showForm(ctx, deps, formState, {name: 'ask', lead: translatorFor(ctx)('advice.askLead'), fields})
    },
    async submit(ctx) {
      const unitId = await provinceOf(ctx, deps)
      const {question} = readForm(z.object({question: requiredText(most)}), ctx.state.body)
      await transact(deps, callerOf(ctx), (tx) => ask(tx, unitId, question).then(() => ethicsPath))
      return {location: ethicsPath, flash: {key: 'advice.asked'}, created: true}
    },
  })
  router.get(questionPath(':id'), (ctx) => showQuestion(ctx as Ctx, deps))
  formRoute(router, {
    path: `${questionPath(':id')}/answer`,
    async show(ctx, formState) {
      const {question, answer, forAll, version, ...row} = await opened(ctx, deps)
      if (!can(ctx.state.caller.ability, 'answer', questionSubject, row)) throw forbidden()
      const fields: FieldDefinition[] = [
        {name: 'answer', kind: 'textarea', label: 'advice.answer', max: most, rows: 6},
        {
          name: 'forAll',
          kind: 'textarea',
          label: 'advice.forAll',
          help: 'advice.forAllHelp',
          optional: true,
          max: most,
        },
      ]
      showForm(ctx, deps, formState, {name: 'reply', lead: question, fields, version}, {answer, forAll})
    },
    async submit(ctx) {
      const {id} = await opened(ctx, deps)
      const input = z.object({
        answer: requiredText(most),
        forAll: optionalText(most),
        version: z.coerce.number().catch(0),
      })
      const {version, ...values} = readForm(input, ctx.state.body)
      await transact(deps, callerOf(ctx), (tx) => advise(tx, id, version, values).then(() => ethicsPath))
      return {location: ethicsPath, flash: {key: 'dutyItem.said'}}
    },
  })
}

async function opened(ctx: Ctx, {db}: Deps) {
  const row = await questions.one(db, ctx.state.caller.ability, String(ctx.params.id))
  if (!row) throw notFound()
  return row
}

async function showQuestion(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await questions.one(deps.db, ctx.state.caller.ability, String(ctx.params.id))
  if (!row) return showDeleted(ctx, deps, questionSubject, {label: translatorFor(ctx)('advice.one'), href: ethicsPath})
  ctx.status = 303
  ctx.redirect(`${ethicsPath}#q-${row.id}`)
}

type Form = {name: string; lead: string; fields: FieldDefinition[]; version?: number}

function showForm(ctx: Ctx, deps: Deps, formState: FormState, {name, fields, ...more}: Form, values = {}): void {
  const t = translatorFor(ctx)
  const title = t(`advice.${name}`)
  const above = [{label: t('ethics.way.advice'), href: ethicsPath}]
  const place = {...more, title, above, verb: title, action: ctx.path, back: ethicsPath}
  show(ctx, deps, 'form', formPage(place, fields, formState, t, values), formState.status)
}

async function showAdvice(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  const t = translatorFor(ctx)
  const unitId = await provinceOf(ctx, deps)
  const asked = await questions.all(deps.db, ability).orderBy('id', 'desc').execute()
  const {citation, standards} = standardsOn(deps.clock.today())
  const title = t('ethics.way.advice')
  show(ctx, deps, 'duties/ethics/advice', {
    title,
    crumbs: [{label: title, href: null}],
    ask: questionPath('new'),
    source: t('ethics.standardsOf', citation),
    standards,
    advice: (await adviceForAll(deps.db, unitId)).map(({forAll}) => forAll),
    questions: asked
      .toSorted((one, other) => Number(one.answer !== null) - Number(other.answer !== null))
      .map((row) => ({
        ...{id: row.id, question: row.question, askedOn: row.askedOn, by: row.recordedByName},
        ...{answer: row.answer, answeredOn: row.answeredOn, answeredBy: row.answeredByName},
        reply: can(ability, 'answer', questionSubject, row) ? `${questionPath(row.id)}/answer` : null,
      })),
  })
}
