import {filterListenerEvents, type Listener, type Module, type RecordedEvent, type Tx} from '#core'
import type {RuleRecord, RuleSubject} from '#core/rules'
import {addMs, idPattern, systemNow} from '#lib'
import {scheduleJob} from '#services/jobs'
import {markForRecheck} from './check.store.ts'
import {listRuleSubjects, secretRuleSubjectNames} from './rule-subject.ts'

/** The name of the job that rechecks the records that have changed. */
export const incrementalCheckJobName = 'compliance.check'

/** The name of the job that rechecks only changed secret records, and leaves no trace in the audit trail. */
export const secretRecordCheckJobName = 'compliance.check-secret'

/** The name of the job that checks the rules as of a past date, using what is recorded now. */
export const pastDateCheckJobName = 'compliance.check-day'

/**
 * The maximum number of records that are marked individually for a recheck. Above it, rechecking the whole subject is
 * cheaper.
 */
const maxMarkedRecords = 500

/**
 * The maximum number of events whose affected records are looked up in one SQL statement. If a large import produces
 * more, all records of that type are rechecked instead.
 */
const maxIds = 5000

/** The record types whose events change the rules for all records. */
const ruleChangingSubjects = ['Holiday', 'OfficeParameter', 'RuleChange']

/**
 * Whether an event can affect the compliance results of all records, as a new holiday or a changed rule does. Changing
 * the start date of record keeping or the enabled modules also counts.
 */
const changesLaw = ({subject, subjectId}: RecordedEvent): boolean =>
  ruleChangingSubjects.includes(subject) || (subject === 'Setting' && /^(records|modules)\./.test(subjectId))

/**
 * Creates the event listener that marks changed records for a compliance recheck. It schedules a single check job for
 * all changes of a transaction, inside that transaction.
 */
export function createComplianceRecheckListener(modules: readonly Module[]): Listener {
  const subjects = listRuleSubjects(modules)
  return {
    hears: [
      ...ruleChangingSubjects,
      'Setting',
      ...subjects.flatMap(({record, touchedBy}) => [record, ...(touchedBy?.hears ?? [])]),
    ],
    async listen(tx, changes) {
      const marks = []
      for (const ruleSubject of subjects) marks.push(...(await buildRecheckMarks(tx, ruleSubject, changes)))
      const isLawChanged = changes.some(changesLaw)
      if (marks.length === 0 && !isLawChanged) return
      await scheduleRecheck(tx, modules, marks, isLawChanged)
    },
  }
}

/** Marks records for a recheck, and schedules the job that checks them. */
export async function scheduleRecheck(
  tx: Tx,
  modules: readonly Module[],
  marks: Parameters<typeof markForRecheck>[1],
  isLawChanged = false,
): Promise<void> {
  await markForRecheck(tx, marks)
  const secret = secretRuleSubjectNames(modules)
  const kind =
    isLawChanged || marks.some(({subject}) => !secret.includes(subject))
      ? incrementalCheckJobName
      : secretRecordCheckJobName
  await scheduleJob(tx.db, {kind, slot: kind})
}

/** Schedules a check for the second after each coming deadline that is counted in hours. */
export async function scheduleChecksAtDeadlines({db}: Tx, records: readonly RuleRecord[]): Promise<void> {
  const kind = incrementalCheckJobName
  for (const {dueAt} of records) {
    const runAt = dueAt && addMs(dueAt, 1000)
    if (runAt && Date.parse(runAt) > systemNow()) await scheduleJob(db, {kind, slot: `${kind} ${runAt}`, runAt})
  }
}

async function buildRecheckMarks(
  {db}: Tx,
  {subject: {name}, record, touchedBy}: RuleSubject,
  events: readonly RecordedEvent[],
) {
  const all = [{subject: name, subjectId: null}]
  const own = events.filter(({subject}) => subject === record).map(({subjectId}) => subjectId)
  const heard = touchedBy ? filterListenerEvents(touchedBy, events) : []
  if (heard.length > maxIds) return all
  const ids = [...new Set([...own, ...(touchedBy && heard.length > 0 ? await touchedBy.ids(db, heard) : [])])]
  if (ids.length > maxMarkedRecords || ids.some((id) => !idPattern.test(id))) return all
  return ids.map((id) => ({subject: name, subjectId: id}))
}
