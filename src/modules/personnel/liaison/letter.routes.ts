import {can, canSome, type Deps, type Translate, type Tx, transact} from '#core'
import {notFound} from '#lib'
import {acceptedFiles} from '#lib/file-kinds'
import {filesFor, uploadsOf} from '#services/files'
import {timelineFor} from '#services/history'
import {type Day, formatDay} from '#thai'
import {
  type Ctx,
  callerOf,
  type FormState,
  fieldsIn,
  formPage,
  formRoute,
  listPage,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {byWhom} from './difference.page.ts'
import {answerLetter, keepLetter} from './letter.actions.ts'
import {letterPath, letters, lettersPath, liaisonCrumb, sectionPlace} from './liaison.ts'
import type {Letter} from './tables.ts'

const field = fieldsIn('commissionLetter')
const files = field('files', 'file', {optional: true, multiple: true, accept: acceptedFiles()})
const ofLetter = [
  field('number', 'text', {max: 100, width: 'medium', help: true}),
  field('title', 'text', {max: 240}),
  field('datedOn', 'date'),
  field('dueOn', 'date', {optional: true, help: true}),
  files,
]
const fields = {
  new: ofLetter,
  change: ofLetter,
  answer: [
    field('answeredOn', 'date'),
    field('answerer', 'text', {max: 200}),
    field('answer', 'textarea', {max: 2000, help: true}),
    files,
  ],
}
type Step = keyof typeof fields

export function letterRoutes(router: Routes, deps: Deps): void {
  router.get(lettersPath, (ctx) => showList(ctx as Ctx, deps))
  const form = (step: Step, act: (tx: Tx, ctx: Ctx) => Promise<string>) =>
    formRoute(router, {
      path: `${step === 'new' ? lettersPath : letterPath(':id')}/${step}`,
      show: (ctx, formState) => showForm(ctx, deps, step, formState),
      submit: async (ctx) => ({
        location: await transact(deps, callerOf(ctx), async (tx) => letterPath(await act(tx, ctx))),
        flash: {key: 'commissionLetter.said'},
        ...(step === 'new' && {created: true}),
      }),
    })
  for (const step of ['new', 'change'] as const)
    form(step, (tx, {params, state}) => keepLetter(tx, params.id ?? null, state.body, uploadsOf(state.uploads)))
  form('answer', (tx, {params, state}) => answerLetter(tx, String(params.id), state.body, uploadsOf(state.uploads)))
  router.get(letterPath(':id'), (ctx) => showOne(ctx as Ctx, deps))
}

function stateOf({dueOn, answeredOn}: Letter, today: Day, t: Translate) {
  const badge = (state: string, tone: string) => ({tone, label: t(`commissionLetter.stands.${state}`)})
  if (answeredOn) return dueOn && answeredOn > dueOn ? badge('answeredLate', 'good') : badge('answered', 'good')
  if (!dueOn) return badge('noted', 'neutral')
  return dueOn < today ? badge('late', 'attention') : badge('waits', 'info')
}

async function letterOf(ctx: Ctx, {db}: Deps): Promise<Letter> {
  const row = await letters.one(db, ctx.state.caller.ability, String(ctx.params.id))
  if (!row) throw notFound()
  return row
}

async function showList(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  const t = translatorFor(ctx)
  if (!canSome(ability, 'read', 'CommissionLetter')) throw notFound()
  const rows = await letters.all(deps.db, ability).orderBy('datedOn', 'desc').orderBy('id', 'desc').execute()
  const waits = ({dueOn, answeredOn}: Letter) => (answeredOn === null && dueOn) || '9'
  const place = {
    ...sectionPlace(ability, lettersPath, t),
    lead: t('commissionLetter.listLead'),
    add: canSome(ability, 'edit', 'CommissionLetter') ? `${lettersPath}/new` : null,
    addLabel: t('commissionLetter.step.new'),
    empty: {why: t('commissionLetter.none'), todo: null, action: null},
  }
  const day = (on: Day | null) => on && formatDay(on, ctx.state.lang, 'short')
  const items = rows
    .sort((one, other) => waits(one).localeCompare(waits(other)))
    .map((row) => ({...row, href: letterPath(row.id), name: row.title, under: row.number}))
  const list = listPage(
    place,
    'commissionLetter.field.title',
    items,
    [
      {label: 'commissionLetter.field.datedOn', of: ({datedOn}) => day(datedOn), as: 'nowrap'},
      {label: 'commissionLetter.field.dueOn', of: ({dueOn}) => day(dueOn), as: 'nowrap'},
      {label: 'commissionLetter.field.answerer', of: ({answerer, answeredOn}) => byWhom(answerer, answeredOn, t)},
      {label: 'comparison.field.state', of: (row) => stateOf(row, deps.clock.today(), t)},
    ],
    t,
  )
  show(ctx, deps, 'list', list)
}

const above = (t: Translate) => [liaisonCrumb(t), {label: t('commissionLetter.many'), href: lettersPath}]

async function showOne(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await letterOf(ctx, deps)
  const t = translatorFor(ctx)
  const {caller, lang} = ctx.state
  const {events, all} = await timelineFor(deps, caller, 'CommissionLetter', row.id, lang)
  const to = (step: Step) => ({label: t(`commissionLetter.step.${step}`), href: `${letterPath(row.id)}/${step}`})
  const fact = (name: 'number' | 'datedOn' | 'dueOn' | 'answeredOn' | 'answerer' | 'answer') => ({
    label: t(`commissionLetter.field.${name}`),
    value: name.endsWith('On') && row[name] ? formatDay(row[name], lang, 'long') : row[name],
    href: null,
    note: null,
  })
  const answered = row.answeredOn ? (['answeredOn', 'answerer', 'answer'] as const) : []
  show(ctx, deps, 'personnel/liaison/letter', {
    title: row.title,
    crumbs: [...above(t), {label: row.number, href: null}],
    state: stateOf(row, deps.clock.today(), t),
    answer: {...to('answer'), ...(row.answeredOn && {label: t('commissionLetter.mendAnswer')})},
    menu: can(caller.ability, 'edit', 'CommissionLetter', row) ? [{...to('change'), icon: 'pencil'}] : [],
    facts: (['number', 'datedOn', 'dueOn', ...answered] as const).map(fact),
    files: await filesFor(deps, 'CommissionLetter', row.id, t),
    history: events,
    allHistory: all,
  })
}

async function showForm(ctx: Ctx, deps: Deps, step: Step, formState: FormState): Promise<void> {
  const {ability, actor} = ctx.state.caller
  const t = translatorFor(ctx)
  if (!canSome(ability, 'edit', 'CommissionLetter')) throw notFound()
  const row = step === 'new' ? null : await letterOf(ctx, deps)
  const back = row ? letterPath(row.id) : lettersPath
  const place = {
    title: t(`commissionLetter.step.${step}`),
    above: above(t),
    lead: row ? `${row.number} ${row.title}` : t('commissionLetter.lead'),
    verb: t('commissionLetter.save'),
    action: `${back}/${step}`,
    back,
    ...(row && {version: row.version}),
  }
  const day = (on: Day | null) => on && formatDay(on, 'th', 'numeric')
  const values = row && {
    ...{number: row.number, title: row.title, datedOn: day(row.datedOn), dueOn: day(row.dueOn), answer: row.answer},
    ...{answeredOn: day(row.answeredOn ?? deps.clock.today()), answerer: row.answerer ?? actor.name},
  }
  show(ctx, deps, 'form', formPage(place, fields[step], formState, t, values), formState.status)
}
