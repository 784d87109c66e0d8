import {eventsFor, type Listener, type Module, type Recorded, type Tx} from '#core'
import type {RuleSubject} from '#core/rules'
import {idPattern} from '#lib'
import {planJob} from '#services/jobs'
import {markPending} from './check.store.ts'
import {ruleSubjectsOf, secretSubjects} from './rule-subject.ts'

/** The job that checks what has changed. */
export const checkJob = 'compliance.check'

/** The same for secret records alone, of which it leaves no trace. */
export const secretCheckJob = 'compliance.check-secret'

/** The job that checks a past day by what is recorded now. */
export const checkDayJob = 'compliance.check-day'

/** From this many records on it is cheaper to go through all of them. */
const mostNamed = 500

/** An import can concern more records than a statement takes values; then the whole subject is checked. */
const maxIds = 5000

/** Events about these change the rules for everybody. */
const lawful = ['Holiday', 'OfficeParameter', 'RuleChange']

/** So do the days on which records begin, and the modules in use. */
const changesLaw = ({subject, subjectId}: Recorded): boolean =>
  lawful.includes(subject) || (subject === 'Setting' && /^(records|modules)\./.test(subjectId))

/** Plans one check for everything that a transaction changed, within that transaction. */
export function checkWhatChanges(modules: readonly Module[]): Listener {
  const subjects = ruleSubjectsOf(modules)
  const secret = secretSubjects(modules)
  return {
    hears: [...lawful, 'Setting', ...subjects.flatMap(({record, touchedBy}) => [record, ...(touchedBy?.hears ?? [])])],
    async listen(tx, changes) {
      const marks = []
      for (const ruleSubject of subjects) marks.push(...(await marksOf(tx, ruleSubject, changes)))
      const isLawChanged = changes.some(changesLaw)
      if (marks.length === 0 && !isLawChanged) return
      await markPending(tx, marks)
      const kind = isLawChanged || marks.some(({subject}) => !secret.includes(subject)) ? checkJob : secretCheckJob
      await planJob(tx.db, {kind, slot: kind})
    },
  }
}

async function marksOf({db}: Tx, {subject: {name}, record, touchedBy}: RuleSubject, events: readonly Recorded[]) {
  const all = [{subject: name, subjectId: null}]
  const own = events.filter(({subject}) => subject === record).map(({subjectId}) => subjectId)
  const heard = touchedBy ? eventsFor(touchedBy, events) : []
  if (heard.length > maxIds) return all
  const ids = [...new Set([...own, ...(touchedBy && heard.length > 0 ? await touchedBy.ids(db, heard) : [])])]
  if (ids.length > mostNamed || ids.some((id) => !idPattern.test(id))) return all
  return ids.map((id) => ({subject: name, subjectId: id}))
}
