import {can, canSome, type Deps, type Translate} from '#core'
import {forbidden, notFound, orNotFound} from '#lib'
import {listFileViews} from '#services/files'
import {loadTimeline} from '#services/history'
import {serveList} from '#services/lists'
import {formatDay} from '#thai'
import {type Ctx, fact, formGroup, type Routes, show, translatorFor, withdrawalForm} from '#web'
import {
  answerCommissionLetter,
  commissionAnswerFields,
  commissionLetterFields,
  commissionLetterWithdrawal,
  saveCommissionLetter,
  validateCommissionLetter,
} from './letter.actions.ts'
import {commissionLetterDateOrder, type LetterDates} from './letter.invariants.ts'
import {commissionLetterBadge, commissionLetterList} from './letter.list.ts'
import {commissionLetterPath, commissionLetters, commissionLettersPath, liaisonCrumb} from './liaison.ts'
import type {CommissionLetter} from './tables.ts'

type Step = 'new' | 'change' | 'answer' | 'withdrawal'

export function commissionLetterRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<CommissionLetter | null>(router, deps, {
    messages: 'commissionLetter',
    flashOf: () => 'commissionLetter.said',
    above: (_, t) => above(t),
    back: (row) => (row ? commissionLetterPath(row.id) : commissionLettersPath),
  })
  function requireEdit(ctx: Ctx): null {
    if (canSome(ctx.state.caller.ability, 'edit', 'CommissionLetter')) return null
    throw ctx.method === 'POST' ? forbidden() : notFound()
  }
  async function editable(ctx: Ctx): Promise<CommissionLetter> {
    const row = await requireLetter(ctx, deps)
    requireEdit(ctx)
    return row
  }
  const writerOf = ({state: {caller}}: Ctx) => ({...caller, db: deps.db})
  const listDateProblems = (input: LetterDates, row: CommissionLetter | null) =>
    commissionLetterDateOrder.listProblems(deps.clock.today(), {...row, ...input}, row ?? undefined)
  const step = (name: Step) => ({
    path: `${name === 'new' ? commissionLettersPath : commissionLetterPath(':id')}/${name}`,
    version: (row: CommissionLetter | null) => row?.version,
    page: (row: CommissionLetter | null, t: Translate) => ({
      title: t(`commissionLetter.step.${name}`),
      lead: row ? `${row.number} ${row.title}` : t('commissionLetter.lead'),
      verb: t('commissionLetter.save'),
    }),
  })
  serveList(router, deps, commissionLetterList)
  for (const name of ['new', 'change'] as const)
    form(name, {
      ...step(name),
      load: (ctx: Ctx): Promise<CommissionLetter> | null => (name === 'new' ? requireEdit(ctx) : editable(ctx)),
      fields: commissionLetterFields,
      values: (row) => row,
      check: async (input, row, ctx) => [
        ...(await validateCommissionLetter(writerOf(ctx), row, input)),
        ...listDateProblems(input, row),
      ],
      run: (tx, row, input, {version}) => saveCommissionLetter(tx, row?.id ?? null, {...input, version}),
      redirect: commissionLetterPath,
      ...(name === 'new' && {created: true}),
    })
  form('answer', {
    ...step('answer'),
    load: editable,
    fields: commissionAnswerFields,
    values: ({answer, answeredOn, answerer}, ctx) => ({
      answer,
      answeredOn: answeredOn ?? deps.clock.today(),
      answerer: answerer ?? ctx.state.caller.actor.name,
    }),
    check: listDateProblems,
    run: (tx, {id}, input, {version}) => answerCommissionLetter(tx, id, {...input, version}),
  })
  form('withdrawal', {
    ...step('withdrawal'),
    load: editable,
    ...withdrawalForm(deps, commissionLetterWithdrawal),
    page: (row, t) => ({...step('withdrawal').page(row, t), title: withdrawalLabel(row, t), grave: true}),
    redirect: (_, {id, answeredOn}) => (answeredOn ? commissionLetterPath(id) : commissionLettersPath),
  })
  router.get(commissionLetterPath(':id'), (ctx) => showLetter(ctx, deps))
}

const withdrawalLabel = ({answeredOn}: CommissionLetter, t: Translate) =>
  t(answeredOn ? 'commissionLetter.withdrawAnswer' : 'commissionLetter.step.withdrawal')

async function requireLetter(ctx: Ctx, {db}: Deps): Promise<CommissionLetter> {
  return orNotFound(await commissionLetters.one(db, ctx.state.caller.ability, String(ctx.params.id)))
}

const above = (t: Translate) => [{...liaisonCrumb(t), href: commissionLettersPath}]

async function showLetter(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await requireLetter(ctx, deps)
  const t = translatorFor(ctx)
  const {caller, lang} = ctx.state
  const {events, all} = await loadTimeline(deps, caller, 'CommissionLetter', row.id, lang)
  const to = (step: Step) => ({
    label: t(`commissionLetter.step.${step}`),
    href: `${commissionLetterPath(row.id)}/${step}`,
  })
  const fieldFact = (name: 'number' | 'datedOn' | 'dueOn' | 'answeredOn' | 'answerer' | 'answer') =>
    fact(
      t(`commissionLetter.field.${name}`),
      name.endsWith('On') && row[name] ? formatDay(row[name], lang, 'long') : row[name],
    )
  const answered = row.answeredOn ? (['answeredOn', 'answerer', 'answer'] as const) : []
  show(ctx, deps, 'personnel/liaison/letter', {
    title: row.title,
    crumbs: [...above(t), {label: row.number, href: null}],
    state: commissionLetterBadge(row, deps.clock.today(), t),
    answer: {...to('answer'), ...(row.answeredOn && {label: t('commissionLetter.mendAnswer')})},
    menu: can(caller.ability, 'edit', 'CommissionLetter', row)
      ? [
          {...to('change'), icon: 'pencil'},
          {...to('withdrawal'), label: withdrawalLabel(row, t), icon: 'trash'},
        ]
      : [],
    facts: (['number', 'datedOn', 'dueOn', ...answered] as const).map(fieldFact),
    files: await listFileViews(deps, 'CommissionLetter', row.id, t),
    history: events,
    allHistory: all,
  })
}
