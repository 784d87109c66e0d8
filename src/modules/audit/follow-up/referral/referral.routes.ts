import {can, type Deps} from '#core'
import {forbidden, type Problem} from '#lib'
import {type Day, formatDay} from '#thai'
import {
  type Ctx,
  correctionForm,
  createChildEntryLoader,
  factOrDash,
  field,
  formGroup,
  getPageViewerContext,
  type Input,
  pageHead,
  type Routes,
  show,
  withdrawalForm,
} from '#web'
import {buildFieldError} from '#web/fields'
import {engagementDateOrder} from '../../fieldwork/engagement/engagement.invariants.ts'
import type {EngagementRow} from '../../fieldwork/engagement/engagement.store.ts'
import {loadRequestedEngagement, programmeEngagementCrumbs} from '../../fieldwork/programme/programme-loaders.ts'
import {addReferral, referralCorrection, referralWithdrawal} from './referral.actions.ts'
import {listEngagementReferrals} from './referral.store.ts'
import {referralKinds, referralsPath} from './referral.ts'

const base = referralsPath(':id')

const fields = {
  kind: field.radios(referralKinds, 'auditReferral.kind'),
  particulars: field.textarea(4000, {help: true}),
  arisesOn: field.actDay({help: true}),
  settledOn: field.actDay({help: true, optional: true}),
  letter: field.text(100, {optional: true}),
}

function validateReferral(
  {letter, ...dates}: Partial<Input<typeof fields>>,
  row: EngagementRow,
  today: Day,
): Problem[] {
  const problems = engagementDateOrder.listProblems(today, {...row, referrals: [dates]}, row)
  if (letter && dates.settledOn === null && dates.kind !== 'expert')
    problems.push(buildFieldError('settledOn', 'form.required'))
  return problems
}

export function referralRoutes(router: Routes, deps: Deps): void {
  async function load(ctx: Ctx) {
    const engagement = await loadRequestedEngagement(ctx, deps)
    if (!can(ctx.state.caller.ability, 'lead', 'Engagement', engagement)) throw forbidden()
    return engagement
  }
  const form = formGroup<EngagementRow>(router, deps, {
    messages: 'auditReferral',
    load,
    above: (row, t) => [
      ...programmeEngagementCrumbs(row, t),
      {label: t('auditReferral.many'), href: referralsPath(row.id)},
    ],
  })
  const loadReferral = createChildEntryLoader(deps, load, (db, id) => listEngagementReferrals(db, [id]), 'referral')
  router.get(base, async (ctx) => show(ctx, deps, 'audit/referral/index', await referralsPage(ctx, deps)))
  form('add', {
    path: `${base}/new`,
    fields,
    check: (input, row) => validateReferral(input, row, deps.clock.today()),
    run: (tx, {id}, input) => addReferral(tx, id, input),
  })
  form('edit', {
    path: `${base}/:referral/edit`,
    load: loadReferral,
    ...correctionForm(deps, referralCorrection),
    fields,
    check: (input, row) => validateReferral(input, row, deps.clock.today()),
  })
  form('withdrawal', {
    path: `${base}/:referral/mistake`,
    load: loadReferral,
    ...withdrawalForm(deps, referralWithdrawal),
    wording: 'auditCorrection.withdrawal',
    lead: ({entry}, t) => ({what: t(`auditReferral.kind.${entry.kind}`)}),
  })
}

async function referralsPage(ctx: Ctx, deps: Deps) {
  const {ability, lang, t} = getPageViewerContext(ctx, deps)
  const engagement = await loadRequestedEngagement(ctx, deps)
  const link = (end: string) =>
    can(ability, 'lead', 'Engagement', engagement) ? `${referralsPath(engagement.id)}/${end}` : null
  const dayFact = (name: string, day: Day | null, note: string | null) =>
    factOrDash(t(`auditReferral.day.${name}`), day && formatDay(day, lang, 'short'), {note})
  return {
    ...pageHead(t('auditReferral.many'), ...programmeEngagementCrumbs(engagement, t)),
    add: link('new'),
    empty: {why: t('auditReferral.none'), todo: null, action: null},
    items: (await listEngagementReferrals(deps.db, [engagement.id])).map(
      ({id, kind, particulars, arisesOn, settledOn, letter}) => ({
        name: t(`auditReferral.kind.${kind}`),
        particulars,
        facts: [
          dayFact(kind === 'expert' ? 'starts' : 'noted', arisesOn, null),
          dayFact(kind === 'expert' ? 'approved' : 'reported', settledOn, letter),
        ],
        edit: link(`${id}/edit`),
        mistake: link(`${id}/mistake`),
      }),
    ),
  }
}
