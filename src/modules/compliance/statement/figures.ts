// Loads the result counts for the office's yearly compliance statement, for its secret annex, and for an extract that
// covers only what one user may see.
import {isDeepStrictEqual} from 'node:util'
import {type Ability, type Deps, type Reader, recordKinds, type SqlCondition, type Subject} from '#core'
import {type Rule, ruleAuthorities} from '#core/rules'
import {isBreachWithoutLegalViolation} from '#core/rules/engine'
import {notFound} from '#lib'
import type {Day} from '#thai'
import {currentRuleCatalogue, listRulesOfSubject, ruleCatalogueOnDate} from '../catalogue.ts'
import {loadCheckState} from '../check.store.ts'
import {listAsOfCheckDates} from '../day-result.store.ts'
import {draftWarningCondition} from '../drafts.store.ts'
import {getRuleIssuingAuthority} from '../result-list.ts'
import {formatBreachTitle} from '../result-view.ts'
import {listRepeatingRuleIds, listRuleSubjects, secretRuleSubjectNames} from '../rule-subject.ts'
import {
  buildRecordLookupCondition,
  buildVisibleCurrentResultsCondition,
  buildVisibleResultsCondition,
  ResultIdsCondition,
} from '../visible-results.store.ts'
import {type ComplianceYear, parseStartedFiscalYear, resolveComplianceYear} from '../year.ts'
import {describeStatementScope, loadRemovedBreaches, summariseRulesHiddenFromUser} from './left-out.ts'
import {
  areAllSubjectResultsSecret,
  disciplinaryRuleIds,
  nonSecretResultCondition,
  secretResultCondition,
} from './secrecy.store.ts'
import {countStatementResults, type GroupedResultCount} from './statement.store.ts'
import {
  buildThaiAndEnglishText,
  isBreachTally,
  type ResultTally,
  type StatementFigures,
  type StatementRule,
} from './statement.ts'

/**
 * Parses a fiscal year, and finds the source of its results.
 * @throws Refusal not-found: the text is not a year, or the year has no results
 */
export async function requireComplianceYear({clock}: Deps, db: Reader, yearText: unknown): Promise<ComplianceYear> {
  const today = clock.today()
  const year = parseStartedFiscalYear(String(yearText), today)
  if (year === null) throw notFound()
  const {firstOn} = await loadCheckState(db)
  const period = resolveComplianceYear(year, {firstOn, days: await listAsOfCheckDates(db), today})
  if (period.source === 'none') throw notFound()
  return period
}

/** The kinds of record that are, or may be, about one person. */
const personalRecords: readonly Subject[] = [
  'Agreement',
  'AppraisalResult',
  'Auditor',
  'Official',
  'OfficialLeave',
  'OrderLine',
  'SalaryLine',
]

/**
 * Returns the status of a group of results in the statement. A duty that was still due when its year ended counts as a
 * failure.
 */
function tallyStatus({outcome, isLate, isOpen}: GroupedResultCount, {source}: ComplianceYear): ResultTally['status'] {
  if (outcome === 'met' || outcome === 'undecided' || (outcome === 'due' && source === 'standing')) return outcome
  if (Number(isLate)) return 'late'
  return Number(isOpen) ? 'open' : 'past'
}

/**
 * Whether a group of failed results only departs from good practice, instead of breaking the law. `rule` must be the
 * rule as it stood on the year's last day. If its legal basis was confirmed later, that year's failures do not become
 * breaches of law in retrospect.
 */
function isPractice(deps: Deps, rule: Rule, {outcome, missed, isLater}: GroupedResultCount): boolean {
  if (missed) return true
  const isConfirmedSince =
    Number(isLater) === 1 && !isDeepStrictEqual(rule.citation, currentRuleCatalogue(deps).rules.get(rule.id)?.citation)
  const version = rule.versions.at(-1)?.from ?? null
  return (
    (outcome === 'due' || isConfirmedSince) &&
    isBreachWithoutLegalViolation(rule, {outcome: 'breached', version, reasons: []})
  )
}

/** A tally with the ID of its record, if it counts rounds of a repeating duty. */
type RoundTally = {repeatedId: string | null; tally: ResultTally}

/** The statuses of missed rounds, in the order in which they decide the status of their duty. */
const roundStatuses: readonly ResultTally['status'][] = ['open', 'late', 'past']

/**
 * Counts a record's missed rounds of a repeating duty once, in the year if it has such a round. The duty is
 * open if any round is open, and excepted only if every round is.
 */
function countMissedRoundsOnce<Group extends RoundTally>(groups: Group[]): Group[] {
  const isMissedRound = ({repeatedId, tally}: Group) => repeatedId !== null && isBreachTally(tally)
  const compare = ({tally: one}: Group, {tally: other}: Group) =>
    Number(one.isExcepted) - Number(other.isExcepted) ||
    roundStatuses.indexOf(one.status) - roundStatuses.indexOf(other.status)
  const duties = Map.groupBy(groups.filter(isMissedRound).sort(compare), ({repeatedId, tally}) =>
    [tally.ruleId, repeatedId, tally.isPractice].join(),
  )
  return [
    ...groups.filter((group) => !isMissedRound(group)),
    ...[...duties.values()].flatMap((rounds) => {
      const isOlder = rounds.every(({tally}) => tally.isOlder)
      return rounds.slice(0, 1).map((first) => ({...first, tally: {...first.tally, isOlder, count: 1}}))
    }),
  ]
}

async function readTallies(
  deps: Deps,
  db: Reader,
  period: ComplianceYear,
  among: SqlCondition,
  by: 'unit_id' | 'subject_id',
  countsRoundsOnce = true,
) {
  const {rules} = ruleCatalogueOnDate(deps, period.asOf)
  const personal = listRuleSubjects(deps.modules).filter(({record, duty}) => !duty && personalRecords.includes(record))
  const {year, asOf, source} = period
  const wasDraft = draftWarningCondition(db, deps, {on: asOf, includesDeleted: true})
  const groups = await countStatementResults(
    db,
    among,
    year,
    asOf,
    source,
    by,
    draftWarningCondition(db, deps),
    wasDraft,
    countsRoundsOnce ? listRepeatingRuleIds(deps.modules) : [],
  )
  const tallies = groups.flatMap((group) => {
    const {subject, groupId, repeatedId, ruleId} = group
    const rule = rules.get(ruleId)
    if (!rule) return []
    const tally: ResultTally = {
      ruleId,
      status: tallyStatus(group, period),
      isPractice: isPractice(deps, rule, group),
      isExcepted: Number(group.isExcepted) === 1,
      isOlder: Number(group.isOlder) === 1,
      isPersonal: personal.some((each) => each.subject.name === subject),
      unit: null,
      count: Number(group.count),
    }
    return {subject, groupId, repeatedId, tally, isDraft: Number(group.isDraft) === 1}
  })
  return countMissedRoundsOnce(tallies)
}

const isNotDraft = ({isDraft}: {isDraft: boolean}) => !isDraft

/**
 * Adds its unit's name to each tally. A closed year uses the names of its last day, for the units that existed then. A
 * work group is named together with its office, because many groups have the same name.
 */
async function withUnitNames(
  deps: Deps,
  db: Reader,
  {asOf, source}: ComplianceYear,
  groups: {groupId: string | null; tally: ResultTally}[],
) {
  const ids = [...new Set(groups.flatMap(({groupId}) => groupId ?? []))]
  const loadNames = (on?: Day) => recordKinds(deps).get('Unit')?.letterheads?.(db, ids, on)
  const today = await loadNames()
  const then = source === 'standing' ? today : await loadNames(asOf)
  const nameOf = (id: string) => (then?.get(id) || today?.get(id)) ?? null
  return groups.map(({groupId, tally}): ResultTally => ({...tally, unit: nameOf(groupId ?? '')}))
}

/**
 * Describes the rules for a compliance statement. Every rule is included, because leaving some out could reveal which
 * rules have secret results.
 */
function describeRules(deps: Deps, {asOf}: ComplianceYear, listsEnforced: boolean): StatementRule[] {
  const catalogue = ruleCatalogueOnDate(deps, asOf)
  const allSubjects = listRuleSubjects(deps.modules)
  const secretRules = disciplinaryRuleIds(deps)
  const placeOf = ({authority}: StatementRule) => (ruleAuthorities as readonly string[]).indexOf(authority)
  return [...catalogue.rules.values()]
    .map((rule): StatementRule => {
      const subjects = allSubjects.filter((each) => listRulesOfSubject(catalogue, each).includes(rule))
      return {
        id: rule.id,
        authority: getRuleIssuingAuthority(rule),
        certainty: rule.citation.certainty,
        title: rule.title,
        breachTitle: buildThaiAndEnglishText((t, lang) => formatBreachTitle(rule, {t, lang})),
        remedy: rule.remedy,
        enforced: rule.enforced ?? null,
        keepers: [...new Set(subjects.map(({keeper}) => keeper ?? 'head-of-office'))],
        isAlwaysListed:
          listsEnforced &&
          !secretRules.includes(rule.id) &&
          rule.enforced !== undefined &&
          subjects.some((each) => !areAllSubjectResultsSecret(deps.modules, each)),
      }
    })
    .sort((one, other) => placeOf(one) - placeOf(other))
}

const datesOf = ({clock}: Deps, {year, asOf, source}: ComplianceYear) => ({
  year,
  asOf,
  source,
  countedOn: clock.today(),
})

/**
 * Counts all non-secret results of the office in a year. The figures depend neither on the user nor on any secret
 * matter.
 * @param countsRoundsOnce false to count each missed round, for comparison with a statement of an earlier release
 */
export async function loadOfficeWideStatementFigures(
  deps: Deps,
  db: Reader,
  year: number,
  countsRoundsOnce = true,
): Promise<StatementFigures> {
  const period = await requireComplianceYear(deps, db, year)
  const open = nonSecretResultCondition(db, deps)
  const groups = (await readTallies(deps, db, period, open, 'unit_id', countsRoundsOnce)).filter(isNotDraft)
  const anonymous = groups.map(({groupId, tally}) => ({groupId: tally.isPersonal ? null : groupId, tally}))
  const limits = await describeStatementScope(deps, db, period)
  return {
    ...datesOf(deps, period),
    countsRoundsOnce,
    rules: describeRules(deps, period, true),
    tallies: await withUnitNames(deps, db, period, anonymous),
    removals: (await loadRemovedBreaches(deps, db, period, open)).map(({removal}) => removal),
    scope: buildThaiAndEnglishText((t, lang) => [
      t('statement.officeScope'),
      t('statement.secretScope'),
      ...limits[lang],
    ]),
  }
}

/** Counts the secret compliance results of each record. Pass `among` to count only the results that a user may see. */
export const countSecretResultsByRecord = async (
  deps: Deps,
  db: Reader,
  period: ComplianceYear,
  among?: SqlCondition,
  countsRoundsOnce = true,
) => {
  const secret = secretResultCondition(db, deps, among)
  return (await readTallies(deps, db, period, secret, 'subject_id', countsRoundsOnce)).filter(isNotDraft)
}

/**
 * Counts the compliance results that the user may see. Results of secret record types are left out, even if the user
 * may read those records.
 */
export async function loadVisibleStatementFigures(
  deps: Deps,
  ability: Ability,
  period: ComplianceYear,
): Promise<StatementFigures> {
  const {db} = deps
  const secret = secretRuleSubjectNames(deps.modules)
  const secretRules = disciplinaryRuleIds(deps)
  // A short list of IDs is fastest, but it covers only current results. Otherwise the year's results are read.
  const few = period.source === 'standing' && (await buildVisibleCurrentResultsCondition(db, deps, ability))
  const among = few instanceof ResultIdsCondition ? few : buildRecordLookupCondition(db, deps, ability)
  const visible = await readTallies(deps, db, period, among, 'unit_id')
  const {counted = [], leftOut = []} = Object.groupBy(
    visible.filter(({subject}) => !secret.includes(subject)),
    ({isDraft, tally}) => (isDraft || secretRules.includes(tally.ruleId) ? 'leftOut' : 'counted'),
  )
  return {
    ...datesOf(deps, period),
    rules: describeRules(deps, period, false),
    tallies: await withUnitNames(deps, db, period, counted),
    leftOut: leftOut.map(({tally}) => tally),
    removals: [],
    scope: {th: [], en: []},
  }
}

/**
 * Builds the figures for a compliance statement that is limited to the results that one user may see. It includes notes
 * that explain what is left out.
 */
export async function loadStatementFiguresForUser(
  deps: Deps,
  ability: Ability,
  period: ComplianceYear,
): Promise<StatementFigures> {
  const {db} = deps
  const limits = await describeStatementScope(deps, db, period)
  const secretRules = disciplinaryRuleIds(deps)
  const unseen = summariseRulesHiddenFromUser(deps, ability)
  return {
    ...(await loadVisibleStatementFigures(deps, ability, period)),
    removals: (await loadRemovedBreaches(deps, db, period, buildVisibleResultsCondition(db, deps, ability)))
      .filter(({row}) => !secretRules.includes(row.ruleId))
      .map(({removal}) => removal),
    scope: buildThaiAndEnglishText((t, lang) => [unseen[lang], t('statement.scope'), ...limits[lang]]),
  }
}
