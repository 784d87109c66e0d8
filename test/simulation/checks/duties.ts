// Neglected duties were forecast and are breaches, the others are not; the trail verifies; nothing failed.
import {readSeal, sealText, sealTrail, verifyTrail} from '#services/seals'
import {addDays} from '../model/days.ts'
import {isBreached, withFurtherRounds} from '../model/law.ts'
import type {Office} from '../office.ts'
import {type Compare, defineCheck, type Result, readerOf} from './check.ts'

const readers = ['hr', 'chiefAuditor'] as const

/** Duties that no story does. A breach of any rule that is neither here nor in the model is a fault. */
const neverDone = [
  'anti-corruption/disclosure-items-published',
  'anti-corruption/gift-policy-yearly',
  'anti-corruption/post-change-notified',
  'civil-service/decision-reported-up',
  'civil-service/ethics-report-in-october',
  // one of three audits is always left
  'comptroller-general/annual-plan-carried-out',
  'comptroller-general/charter-reviewed-yearly',
  'comptroller-general/code-of-ethics-acknowledged',
  'comptroller-general/internal-control-report-in-90-days',
  'comptroller-general/risk-plan-yearly',
  'internal-auditors/assessment-results-reported',
  'internal-auditors/auditor-training-hours',
  'internal-auditors/independence-confirmed-yearly',
  'internal-auditors/internal-assessment-yearly',
  'public-sector-development/pmqa-submitted',
]

const dutiesByRule = ({model, today}: Office) =>
  Map.groupBy(
    model.duties.flatMap((duty) => withFurtherRounds(duty, today)),
    ({rule}) => rule,
  )

async function forecasts(office: Office, compare: Compare<'forecasts'>) {
  const {today} = office
  for (const reader of readers) {
    const items = await office.items<{rule: string; breachedOn: string}>(reader, '/compliance/forecast')
    for (const [rule, duties] of dutiesByRule(office)) {
      if (readerOf(rule) !== reader) continue
      const coming = duties.filter(({doneOn, dueOn}) => !doneOn && today <= dueOn && dueOn < addDays(today, 90))
      const days = items.filter((item) => item.rule === rule).map(({breachedOn}) => addDays(breachedOn, -1))
      if (days.length + coming.length > 0)
        compare('forecasts', rule, days.sort(), coming.map(({dueOn}) => dueOn).sort())
      for (const duty of coming) if (days.includes(duty.dueOn)) duty.wasForecast = true
    }
  }
}

async function breaches(office: Office, compare: Compare<'rules' | 'other breaches'>) {
  const {today} = office
  const byRule = dutiesByRule(office)
  for (const reader of readers) {
    const results = await office.items<Result>(reader, '/compliance/results?outcome=breached')
    for (const [rule, duties] of byRule) {
      if (readerOf(rule) !== reader) continue
      const days = results.filter((result) => result.rule.id === rule).map(({dueOn}) => dueOn)
      const neglected = duties.filter((duty) => isBreached(duty, today))
      compare('rules', `breaches of ${rule}`, days.sort(), neglected.map(({dueOn}) => dueOn).sort())
      compare(
        'rules',
        `unforeseen breaches of ${rule}`,
        neglected.filter(({wasForecast}) => !wasForecast),
        [],
      )
    }
    for (const {rule, record, sentence} of results.filter(({rule}) => !byRule.has(rule.id)))
      compare('other breaches', `${rule.id}: ${record.label}: ${sentence}`, neverDone.includes(rule.id), true)
  }
}

export const duties = defineCheck({
  name: '6 duties',
  compares: ['forecasts', 'rules', 'other breaches', 'trails', 'logs'],
  begin(office, compare) {
    let lastSeal: ReturnType<typeof readSeal> = null
    return async () => {
      const {deps, errors} = office.program
      await forecasts(office, compare)
      await breaches(office, compare)
      const {ok, problems} = await verifyTrail(deps, {modules: deps.modules, ...(lastSeal && {against: lastSeal})})
      compare('trails', 'against last month’s seal', {ok, problems}, {ok: true, problems: []})
      lastSeal = readSeal(sealText(await sealTrail(deps)))
      const failedJobs = await deps.db
        .selectFrom('job')
        .select(['kind', 'error'])
        .where('state', '=', 'failed')
        .execute()
      compare('logs', 'errors, answers of 5xx and failed jobs', [...errors.splice(0), ...failedJobs], [])
    }
  },
})
