import {can, canSome, type Deps, type Translate} from '#core'
import {forbidden, notFound, orNotFound} from '#lib'
import {filesFor} from '#services/files'
import {timelineFor} from '#services/history'
import {listRoutes, plainList} from '#services/lists'
import {type Day, formatDay} from '#thai'
import {type Ctx, fact, formGroup, type Routes, show, translatorFor, withdrawalForm} from '#web'
import {byWhom} from './difference.page.ts'
import {
  answerFields,
  answerLetter,
  checkAnswer,
  checkLetter,
  letterFields,
  letterWithdrawal,
  saveCommissionLetter,
} from './letter.actions.ts'
import {letterPath, letters, lettersPath, liaisonCrumb, sectionPlace} from './liaison.ts'
import type {Letter} from './tables.ts'

type Step = 'new' | 'change' | 'answer' | 'withdrawal'

export function letterRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<Letter | null>(router, deps, {
    messages: 'commissionLetter',
    flashOf: () => 'commissionLetter.said',
    above: (_, t) => above(t),
    back: (row) => (row ? letterPath(row.id) : lettersPath),
  })
  function requireEdit(ctx: Ctx): null {
    if (canSome(ctx.state.caller.ability, 'edit', 'CommissionLetter')) return null
    throw ctx.method === 'POST' ? forbidden() : notFound()
  }
  async function editable(ctx: Ctx): Promise<Letter> {
    const row = await letterOf(ctx, deps)
    requireEdit(ctx)
    return row
  }
  const writerOf = ({state: {caller}}: Ctx) => ({...caller, db: deps.db, today: deps.clock.today()})
  const step = (name: Step) => ({
    path: `${name === 'new' ? lettersPath : letterPath(':id')}/${name}`,
    version: (row: Letter | null) => row?.version,
    page: (row: Letter | null, t: Translate) => ({
      title: t(`commissionLetter.step.${name}`),
      lead: row ? `${row.number} ${row.title}` : t('commissionLetter.lead'),
      verb: t('commissionLetter.save'),
    }),
  })
  listRoutes(router, deps, letterList(deps))
  for (const name of ['new', 'change'] as const)
    form(name, {
      ...step(name),
      load: (ctx: Ctx): Promise<Letter> | null => (name === 'new' ? requireEdit(ctx) : editable(ctx)),
      fields: letterFields,
      values: (row) => row,
      check: (input, row, ctx) => checkLetter(writerOf(ctx), row, input),
      run: (tx, row, input, {version}) => saveCommissionLetter(tx, row?.id ?? null, {...input, version}),
      redirect: letterPath,
      ...(name === 'new' && {created: true}),
    })
  form('answer', {
    ...step('answer'),
    load: editable,
    fields: answerFields,
    values: ({answer, answeredOn, answerer}, ctx) => ({
      answer,
      answeredOn: answeredOn ?? deps.clock.today(),
      answerer: answerer ?? ctx.state.caller.actor.name,
    }),
    check: ({answeredOn}, row) => checkAnswer(row, answeredOn, deps.clock.today()),
    run: (tx, {id}, input, {version}) => answerLetter(tx, id, {...input, version}),
  })
  form('withdrawal', {
    ...step('withdrawal'),
    load: editable,
    ...withdrawalForm(deps, letterWithdrawal),
    page: (row, t) => ({...step('withdrawal').page(row, t), title: withdrawalLabel(row, t), grave: true}),
    redirect: (_, {id, answeredOn}) => (answeredOn ? letterPath(id) : lettersPath),
  })
  router.get(letterPath(':id'), (ctx) => showOne(ctx, deps))
}

const withdrawalLabel = ({answeredOn}: Letter, t: Translate) =>
  t(answeredOn ? 'commissionLetter.withdrawAnswer' : 'commissionLetter.step.withdrawal')

function stateOf({dueOn, answeredOn}: Letter, today: Day, t: Translate) {
  const badge = (state: string, tone: string) => ({tone, label: t(`commissionLetter.stands.${state}`)})
  if (answeredOn) return dueOn && answeredOn > dueOn ? badge('answeredLate', 'good') : badge('answered', 'good')
  if (!dueOn) return badge('noted', 'neutral')
  return dueOn < today ? badge('late', 'attention') : badge('waits', 'info')
}

async function letterOf(ctx: Ctx, {db}: Deps): Promise<Letter> {
  return orNotFound(await letters.one(db, ctx.state.caller.ability, String(ctx.params.id)))
}

const letterList = (deps: Deps) =>
  plainList(deps, {
    path: lettersPath,
    messages: 'commissionLetter',
    title: 'liaison.title',
    lead: 'commissionLetter.listLead',
    allows: (ability) => canSome(ability, 'read', 'CommissionLetter'),
    async items({ability}) {
      const rows = await letters.all(deps.db, ability).orderBy('datedOn', 'desc').orderBy('id', 'desc').execute()
      const waits = ({dueOn, answeredOn}: Letter) => (answeredOn === null && dueOn) || '9'
      return rows
        .sort((one, other) => waits(one).localeCompare(waits(other)))
        .map((row) => ({...row, href: letterPath(row.id), name: row.title, under: row.number}))
    },
    head: 'commissionLetter.field.title',
    columns: [
      {
        label: 'commissionLetter.field.datedOn',
        arranged: {name: 'datedOn'},
        of: ({datedOn}) => datedOn,
        isDay: true,
        as: 'nowrap',
      },
      {
        label: 'commissionLetter.field.dueOn',
        arranged: {name: 'dueOn'},
        of: ({dueOn}) => dueOn,
        isDay: true,
        as: 'nowrap',
      },
      {label: 'commissionLetter.field.answerer', of: ({answerer, answeredOn}, {t}) => byWhom(answerer, answeredOn, t)},
      {label: 'comparison.field.state', arranged: {name: 'state'}, of: (row, {today, t}) => stateOf(row, today, t)},
    ],
    add: {
      path: `${lettersPath}/new`,
      label: 'commissionLetter.step.new',
      allows: (ability) => canSome(ability, 'edit', 'CommissionLetter'),
    },
    place: ({ability, t}) => sectionPlace(ability, lettersPath, t),
  })

const above = (t: Translate) => [liaisonCrumb(t), {label: t('commissionLetter.many'), href: lettersPath}]

async function showOne(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await letterOf(ctx, deps)
  const t = translatorFor(ctx)
  const {caller, lang} = ctx.state
  const {events, all} = await timelineFor(deps, caller, 'CommissionLetter', row.id, lang)
  const to = (step: Step) => ({label: t(`commissionLetter.step.${step}`), href: `${letterPath(row.id)}/${step}`})
  const fieldFact = (name: 'number' | 'datedOn' | 'dueOn' | 'answeredOn' | 'answerer' | 'answer') =>
    fact(
      t(`commissionLetter.field.${name}`),
      name.endsWith('On') && row[name] ? formatDay(row[name], lang, 'long') : row[name],
    )
  const answered = row.answeredOn ? (['answeredOn', 'answerer', 'answer'] as const) : []
  show(ctx, deps, 'personnel/liaison/letter', {
    title: row.title,
    crumbs: [...above(t), {label: row.number, href: null}],
    state: stateOf(row, deps.clock.today(), t),
    answer: {...to('answer'), ...(row.answeredOn && {label: t('commissionLetter.mendAnswer')})},
    menu: can(caller.ability, 'edit', 'CommissionLetter', row)
      ? [
          {...to('change'), icon: 'pencil'},
          {...to('withdrawal'), label: withdrawalLabel(row, t), icon: 'trash'},
        ]
      : [],
    facts: (['number', 'datedOn', 'dueOn', ...answered] as const).map(fieldFact),
    files: await filesFor(deps, 'CommissionLetter', row.id, t),
    history: events,
    allHistory: all,
  })
}
