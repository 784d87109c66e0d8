import {insertMany, type Reader, type Tx} from '#core'
import {newId} from '#lib'
import {acquireCheckLock} from '../check.store.ts'
import type {CheckContext} from '../check-steps.ts'
import {isWarningAboutDraftRecord} from '../drafts.store.ts'
import {isNewRelease} from '../law.ts'
import {resultsById} from '../result.store.ts'
import type {ResultDifference} from '../result.ts'
import {secretRuleSubjectNames} from '../rule-subject.ts'
import type {RuleResultTable} from '../tables.ts'
import {
  findLastRecordEditor,
  findLawChangeAuthor,
  listEarlierBreachReasons,
  listRemovalsAwaitingAlert,
  markRemovedBreachesAlerted,
} from './removal.store.ts'
import {
  classifyRecordChange,
  detectRuleOrSettingCause,
  isStillBreach,
  type NonRecordRemovalCause,
  type RemovalCause,
  type RemovedBreach,
} from './removal.ts'

/**
 * Logs each breach that disappears in the current compliance check, with the reason why. Breaches of secret record
 * types are skipped, because no compliance statement reports them.
 */
export async function recordRemovedBreaches(
  {db}: Tx,
  check: CheckContext,
  {differing, gone}: ResultDifference,
): Promise<void> {
  const secret = secretRuleSubjectNames(check.deps.modules)
  const rows: RemovedBreach[] = []
  for (const breach of await resultsById(db, [...differing.keys(), ...gone], 'breached')) {
    const {id, subject, subjectId, ruleId, unitId, label, missed, occurrence} = breach
    if (secret.includes(subject) || isStillBreach(breach, differing.get(id))) continue
    const why = await findRemovalCause(db, check, breach, differing)
    if (why && !(await isWarningAboutDraftRecord(db, check.deps, breach)))
      rows.push({
        id: newId(),
        subject,
        subjectId,
        ruleId,
        unitId,
        label,
        missed,
        occurrence,
        removedOn: check.asOf,
        ...why,
      })
  }
  await insertMany(db, 'removedBreach', rows)
}

const toRemovalCause = (cause: RemovalCause, changedBy: string | null, alerts: boolean) => ({
  cause,
  changedBy,
  awaitsAlert: Number(alerts),
})

async function findRemovalCause(
  db: Reader,
  check: CheckContext,
  breach: RuleResultTable,
  differing: ResultDifference['differing'],
) {
  const found = differing.get(breach.id)
  const {subject, ruleId, dueOn} = breach
  const isNew = breach.since >= check.asOf
  async function byLaw(cause: NonRecordRemovalCause) {
    const author = await findLawChangeAuthor(db, cause, ruleId, check.before.asOf ?? check.asOf)
    // Do not log the removal of a breach that first appeared today, if the rule or setting change that removed it
    // raised no alert. This happens while the office is still being set up.
    if (isNew && !author) return null
    return !author && isDueToRelease(check, breach, cause)
      ? toRemovalCause('release', null, false)
      : toRemovalCause(cause, author, true)
  }
  const rule = check.catalogue.rules.get(ruleId)
  if (!rule) return byLaw('rule')
  if (!check.subjects.some((each) => each.subject.name === subject)) return byLaw('setting')
  const delegator = await findDelegationAuthor(db, check, breach)
  if (delegator) return toRemovalCause('rule', delegator, true)
  const editor = await findLastRecordEditor(db, breach)
  const isLawNew = check.before.law[ruleId] !== check.law[ruleId]
  const isPeriod = breach.occurrence !== '' || check.subjects.some((each) => each.duty && each.subject.name === subject)
  // A setting says when the office began keeping records in Mukda, which decides the periods for which a recurring duty
  // is checked. If a period's breach disappears after a configuration change, assume that this setting was the cause.
  if (isPeriod && isLawNew && (!found || (!editor && found.fingerprint === breach.fingerprint))) return byLaw('setting')
  const ofLaw = found && (isLawNew || !editor) && detectRuleOrSettingCause(breach, found)
  if (ofLaw) return byLaw(ofLaw)
  const earlier = (await listEarlierBreachReasons(db, breach)).map(({grounds}) => grounds)
  const ownCause = found ? classifyRecordChange(rule, breach, found, earlier) : 'withdrawn'
  const cause = isShiftedByAct(breach, differing) ? 'recorded' : ownCause
  if (cause === 'recorded' || cause === 'renewed') return editor && !isNew ? toRemovalCause(cause, editor, false) : null
  if (!editor && isRuleVersionReplaced(check, breach)) return byLaw('rule')
  if (!editor && isLawNew && cause === 'redated') return byLaw('holiday')
  if (!editor) return toRemovalCause(isNewRelease(check) ? 'release' : 'lapsed', null, false)
  // Raise no alert if an edit removes a brand-new breach that has no deadline, or whose deadline predates the office's
  // records. Such breaches appear briefly while users are still entering a draft or historical data.
  const isBeingTyped = isNew && (dueOn === null || dueOn < (check.recordsBegin.get(subject) ?? ''))
  return toRemovalCause(cause, editor, !isBeingTyped)
}

/**
 * Returns the account that has just changed a delegation on which the breach depends. Such a change also updates the
 * record, and must not be taken for a clerk's correction, which may raise no alert.
 */
async function findDelegationAuthor(db: Reader, check: CheckContext, {subject, ruleId}: RuleResultTable) {
  const rules = check.subjects.find((each) => each.subject.name === subject)?.delegation?.rules ?? []
  if (!rules.includes(ruleId)) return null
  for (const id of rules.filter((each) => check.before.law[each] !== check.law[each])) {
    const author = await findLawChangeAuthor(db, 'rule', id, check.before.asOf ?? check.asOf)
    if (author) return author
  }
  return null
}

/** Whether the version of the rule under which this breach was found has since been changed or removed. */
const isRuleVersionReplaced = ({periods}: CheckContext, {ruleId, fingerprint}: RuleResultTable): boolean =>
  !periods.get(ruleId)?.some((period) => period.fingerprint === fingerprint)

/**
 * Whether a breach disappeared because a new Mukda release changed the rule. Call this when no user is known to have
 * changed the rule. The cause is then either a release, or a change that the office made earlier and that has only now
 * taken effect.
 */
function isDueToRelease(check: CheckContext, breach: RuleResultTable, cause: NonRecordRemovalCause): boolean {
  const {ruleId, asOf} = breach
  const changes = check.deps.officeLaw.changes.filter((change) => change.ruleId === ruleId)
  if (changes.some(({kind, fromDay}) => kind === 'add' || fromDay > asOf)) return false
  if (cause === 'holiday' || isRuleVersionReplaced(check, breach)) return true
  if (cause === 'setting') return check.before.law[ruleId] === check.law[ruleId]
  return cause === 'rule' && !check.numbers.some((number) => number.rule === ruleId)
}

/**
 * Whether a breach of a recurring duty disappeared because its deadline moved. This happens when a user records the
 * duty as done in another interval, since that shifts the deadlines of all following intervals.
 */
const isShiftedByAct = (breach: RuleResultTable, differing: ResultDifference['differing']): boolean =>
  breach.occurrence !== '' &&
  !breach.late &&
  differing
    .values()
    .some(
      ({subjectId, ruleId, occurrence, outcome, late}) =>
        subjectId === breach.subjectId &&
        ruleId === breach.ruleId &&
        occurrence !== breach.occurrence &&
        (outcome === 'met' || late === 1),
    )

const maxTitles = 3

/**
 * Raises one alert about removed breaches for each cause and person. An alert names no record, because not every
 * oversight officer may see every record.
 */
export async function alertRemovedBreaches(tx: Tx, {catalogue}: CheckContext): Promise<void> {
  await acquireCheckLock(tx.db)
  const groups = Map.groupBy(await listRemovalsAwaitingAlert(tx.db), ({cause, changedBy}) => `${cause} ${changedBy}`)
  for (const group of groups.values()) {
    const {cause, changedBy, changedByName: name} = group[0] as (typeof group)[number]
    const titles = [...new Set(group.map(({ruleId}) => catalogue.rules.get(ruleId)?.title.th ?? ruleId))]
    const rules = titles.length > maxTitles ? [...titles.slice(0, maxTitles), '…'] : titles
    const reason = {key: `statement.cause.${cause}`}
    const why = name ? {key: 'statement.causeBy', values: {reason, name}} : reason
    const alert = {key: 'compliance.alert.removed', values: {count: group.length, why, rules}, concerns: changedBy}
    tx.record({type: 'compliance.check.breaches-removed', subject: 'Check', subjectId: 'all', alert})
  }
  await markRemovedBreachesAlerted(tx.db)
}
