// Checks that Mukda reports a rule breach for exactly those deadlines that the simulated office missed, and that it
// warned of them in advance. Also checks that the audit trail passes verification and that no request or job failed.
import {parseSealReference, sealTrail, serialiseTrailSeal, verifyTrail} from '#services/seals'
import {addDays} from '../model/days.ts'
import {expandFollowUpRounds, isDutyBreached} from '../model/law.ts'
import type {SimulatedStaffPosition} from '../model/records.ts'
import type {SimulatedOffice} from '../office.ts'
import {type CompareValues, defineSimulationCheck, getDutyResultViewerPosition, type RuleResultItem} from './check.ts'

const readersOfDuties = ({model}: SimulatedOffice) => new Set(model.duties.map(getDutyResultViewerPosition))

/**
 * Groups the simulation's expected duties by compliance rule, optionally keeping only those that one staff position can
 * see. The filter is needed because one rule can cover records of different users, such as HR's complaints and the
 * Damrongtham centre's petitions.
 */
const dutiesByRule = ({model, today}: SimulatedOffice, reader?: SimulatedStaffPosition) =>
  Map.groupBy(
    model.duties
      .filter((duty) => !reader || getDutyResultViewerPosition(duty) === reader)
      .flatMap((duty) => expandFollowUpRounds(duty, today)),
    ({rule}) => rule,
  )

async function forecasts(office: SimulatedOffice, compare: CompareValues<'forecasts'>) {
  const {today} = office
  for (const reader of readersOfDuties(office)) {
    for (const [rule, duties] of dutiesByRule(office, reader)) {
      const coming = duties.filter(({doneOn, dueOn}) => !doneOn && today <= dueOn && dueOn < addDays(today, 90))
      const items = await office.items<{breachedOn: string}>(reader, `/compliance/forecast?is.rule=${rule}`)
      const days = items.map(({breachedOn}) => addDays(breachedOn, -1))
      if (days.length + coming.length > 0)
        compare('forecasts', rule, days.sort(), coming.map(({dueOn}) => dueOn).sort())
      for (const duty of coming) if (days.includes(duty.dueOn)) duty.wasForecast = true
    }
  }
}

async function breaches(office: SimulatedOffice, compare: CompareValues<'rules'>) {
  const {today} = office
  for (const reader of readersOfDuties(office)) {
    for (const [rule, duties] of dutiesByRule(office, reader)) {
      const results = await office.items<RuleResultItem>(reader, `/compliance/results?outcome=breached&rule=${rule}`)
      const days = results.map(({dueOn}) => dueOn)
      const neglected = duties.filter((duty) => isDutyBreached(duty, today))
      compare('rules', `breaches of ${rule}`, days.sort(), neglected.map(({dueOn}) => dueOn).sort())
      compare(
        'rules',
        `unforeseen breaches of ${rule}`,
        neglected.filter(({wasForecast, isTooShortToForecast}) => !wasForecast && !isTooShortToForecast),
        [],
      )
    }
  }
}

/**
 * Reports unexpected compliance breaches: those of rules for which the simulation tracks no duty. It queries the
 * results table directly, because no single user can see all results.
 */
async function otherBreaches(office: SimulatedOffice, compare: CompareValues<'other breaches'>) {
  const byRule = dutiesByRule(office)
  const rows = await office.db
    .selectFrom('ruleResult')
    .select(['ruleId', 'label'])
    .where('outcome', '=', 'breached')
    .execute()
  const unexpected = rows.filter(({ruleId}) => !byRule.has(ruleId))
  if (unexpected.length === 0) compare('other breaches', 'all rules', unexpected, [])
  for (const {ruleId, label} of unexpected) compare('other breaches', `${ruleId}: ${label}`, 'a breach', 'none')
}

export const deadlineComplianceCheck = defineSimulationCheck({
  name: '6 duties',
  compares: ['forecasts', 'rules', 'other breaches', 'trails', 'logs'],
  begin(office, compare) {
    let lastSeal: ReturnType<typeof parseSealReference> = null
    return async () => {
      const {deps, errors} = office.program
      await forecasts(office, compare)
      await breaches(office, compare)
      if (office.playsAllStories) await otherBreaches(office, compare)
      // Verify the audit trail only once a year, on 1 December. That is enough, because corruption never disappears and
      // every simulation ends on that date.
      if (office.today.endsWith('12-01')) {
        const {ok, problems} = await verifyTrail(deps, {modules: deps.modules, ...(lastSeal && {against: lastSeal})})
        compare('trails', 'against last year’s seal', {ok, problems}, {ok: true, problems: []})
        lastSeal = parseSealReference(serialiseTrailSeal(await sealTrail(deps)))
      }
      const failedJobs = await deps.db
        .selectFrom('job')
        .select(['kind', 'error'])
        .where('state', '=', 'failed')
        .execute()
      compare('logs', 'errors, answers of 5xx and failed jobs', [...errors.splice(0), ...failedJobs], [])
    }
  },
})
