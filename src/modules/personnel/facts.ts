import {type Deps, type Reader, type RecordBatchSelector, readBatch, readInBatches} from '#core'
import {type FactChangeDate, type RuleRecord, type RuleSubject, readFilteredBatch} from '#core/rules'
import {pluckIds} from '#lib'
import {addDays, type Day, fullName} from '#thai'
import {
  listOfficialsInServiceOrders,
  loadServiceTimelines,
  selectPendingOrderLines,
} from './departure/departure.store.ts'
import {applyPostingsOnDate, loadDatedRowsInForce} from './official/moment/moment.store.ts'
import {tryDecryptNationalId} from './official/official-row.ts'
import {isDepartedStatus, leftServiceStatus} from './official/official-status.ts'
import {findFormToFixOfficialBreach} from './official/rule-subject/rule-subject.forms.ts'
import {loadProbationAndAbsenceHistory} from './official/rule-subject/rule-subject.past.store.ts'
import {
  officialSubjectDefinition,
  type ProbationAndAbsenceOnDate,
  reconstructProbationAndAbsence,
} from './official/rule-subject/rule-subject.ts'
import {readProbations} from './probation/history.store.ts'
import {findProbationStepEndDate, listRequiredProbationSteps} from './probation/occurrences.ts'
import {owesOfficialDeadline, wordProbationDeadline} from './probation/probation.tasks.ts'
import {loadPersonnelRuleParameters, probationRuleId} from './probation/probation.ts'

const columns = [
  'id',
  'title',
  'firstName',
  'surname',
  'unitId',
  'nationalIdSealed',
  'birthDate',
  'retiresOn',
  'personnelType',
  'positionType',
  'positionLevel',
  'onProbationSince',
  'probationEvaluations',
  'probationExtended',
  'probationExtendedAgain',
  'absentSince',
  'absenceExcused',
  'disciplinaryCaseOpenedOn',
  'noDisciplinaryCase',
  'enteredOn',
  'status',
  'createdAt',
  'changedAt',
] as const

const absenceRule = 'civil-service/absence-over-15-days'

const selectAllOfficials = (db: Reader) =>
  db
    .selectFrom('official')
    .select(columns)
    .select(({exists, or, selectFrom}) =>
      or([
        exists(
          selectFrom('officialCircumstancePast as past')
            .select('past.id')
            .whereRef('past.officialId', '=', 'official.id'),
        ),
        exists(
          selectFrom('probationEvaluation as dated')
            .select('dated.id')
            .whereRef('dated.officialId', '=', 'official.id'),
        ),
      ]).as('hasHistory'),
    )

type RowOfToday = Awaited<ReturnType<ReturnType<typeof selectAllOfficials>['execute']>>[number]

/** An official's data for compliance checks. For a past date, some probation and absence values may be unknown. */
type Row = Omit<RowOfToday, keyof ProbationAndAbsenceOnDate> & ProbationAndAbsenceOnDate

/**
 * Builds the query for the officials to check today. Those who have left the service are included only if they may have
 * had a probation or an absence.
 */
const selectOfficialsToCheckToday = (db: Reader) =>
  selectAllOfficials(db).where((where) =>
    where.or([
      where('status', '<>', leftServiceStatus),
      where('onProbationSince', 'is not', null),
      where('absentSince', 'is not', null),
      where('id', 'in', db.selectFrom('officialCircumstancePast').select('officialId')),
    ]),
  )

async function loadRows(
  db: Reader,
  which: RecordBatchSelector,
  from: typeof selectAllOfficials,
): Promise<RowOfToday[]> {
  if (!('ids' in which)) return readBatch(from(db), 'id', which)
  return readInBatches(which.ids, (ids) => from(db).where('id', 'in', ids))
}

/**
 * Returns officials' data as of a given date. Birth and retirement dates have no history, so a correction of them
 * applies to past dates too.
 */
async function loadRowsAsOf(db: Reader, rows: RowOfToday[], day: Day): Promise<Row[]> {
  const officialsOnDate = await applyPostingsOnDate(db, rows, day)
  const past = await loadProbationAndAbsenceHistory(db, pluckIds(officialsOnDate))
  return officialsOnDate.map((row) => {
    const known = past.get(row.id)
    return known ? {...row, ...reconstructProbationAndAbsence(known, row, day)} : row
  })
}

/**
 * Applies the departures, returns and moves of issued orders that take effect by a future date.
 * @returns the rows, and the start date of each affected official's status on that date
 */
async function applyPendingOrders(db: Reader, rows: Row[], day: Day) {
  const lines = await readInBatches(pluckIds(rows), (ids) =>
    selectPendingOrderLines(db).where('officialId', 'in', ids).where('effectiveOn', '<=', day),
  )
  const timelineOf = await loadServiceTimelines(
    db,
    lines.map(({officialId}) => officialId),
    'ordered',
  )
  const hasBegun = (change: {day: Day | null}) => (change.day ?? '') <= day
  const statusSince = new Map<string, Day | null>()
  const changed = rows.map((row) => {
    const {statuses, postings} = timelineOf(row.id)
    const current = statuses.findLast(hasBegun)
    if (!current?.status) return row
    statusSince.set(row.id, current.day)
    const status = isDepartedStatus(current.status) ? leftServiceStatus : current.status
    return {...row, status, unitId: postings.findLast(hasBegun)?.unitId ?? row.unitId}
  })
  return {rows: changed, statusSince}
}

/**
 * Builds the records that compliance rules check. An official who has left the service is included only if there was a
 * breach concerning probation or absence.
 */
async function buildRuleRecords(
  deps: Deps,
  stored: RowOfToday[],
  on: Day | null,
  isFuture: boolean,
): Promise<RuleRecord[]> {
  const {db, keys, clock} = deps
  const day = on ?? clock.today()
  const futureDay = isFuture ? day : null
  const recorded: Row[] = on === null ? stored : await loadRowsAsOf(db, stored, on)
  const ordered = futureDay ? await applyPendingOrders(db, recorded, futureDay) : null
  const rows = ordered?.rows ?? recorded
  const probationers = stored.filter((row) => row.onProbationSince !== null || Number(row.hasHistory) === 1)
  const probations = await readProbations(db, probationers, futureDay)
  const law = probationers.length > 0 ? await loadPersonnelRuleParameters(deps, probationRuleId) : null
  const leavers = rows.filter((row) => row.status === leftServiceStatus && (probations.has(row.id) || row.absentSince))
  const exits = await loadDatedRowsInForce(db, 'officialStatus', pluckIds(leavers), day)
  const absenceLaw = leavers.length > 0 ? await loadPersonnelRuleParameters(deps, absenceRule) : null
  const withDatedEvents = rows.filter((row) => probations.has(row.id) || row.absentSince)
  const timelineOf = await loadServiceTimelines(db, pluckIds(withDatedEvents), futureDay ? 'ordered' : 'recorded')
  return rows.flatMap((row): RuleRecord[] => {
    const exit = exits.get(row.id)
    const leftOn = exit ? (ordered?.statusSince.get(row.id) ?? (exit.validFrom as Day | null)) : null
    if (row.status === leftServiceStatus && leftOn === null) return []
    // Work that is still to be done follows the official. Finished work stays with the unit of its date.
    const unitOn = (date: Day) => {
      const {postings} = timelineOf(row.id)
      return {unitId: (postings.findLast((each) => (each.day ?? '') <= date) ?? postings[0])?.unitId ?? row.unitId}
    }
    const record = buildRuleRecord(row, keys)
    if (row.absentSince && (row.disciplinaryCaseOpenedOn || leftOn))
      record.owedBy = {...unitOn(row.absentSince), rules: [absenceRule]}
    const begun = probations.get(row.id)
    const steps = (law && begun ? listRequiredProbationSteps(begun, law, leftOn) : []).map((step) => {
      const endedOn = law && findProbationStepEndDate(step, law)
      return endedOn ? {...step, owedBy: unitOn(endedOn)} : step
    })
    if (leftOn === null) return [steps.length > 0 ? {...record, occurrences: {[probationRuleId]: steps}} : record]
    const wasAbsent = absenceLaw?.evaluate(record.facts, addDays(leftOn, -1)).outcome === 'breached'
    const wasLate = steps.some(({facts}) => law?.evaluate({...record.facts, ...facts}, day).outcome === 'breached')
    if (!wasAbsent && !wasLate) return []
    const facts = {...record.facts, onProbationSince: null, absentSince: wasAbsent ? row.absentSince : null}
    const absence = {key: '', name: '', facts: {}, hasLapsed: true}
    return [
      {...record, facts, onlyOccurrences: true, occurrences: {[probationRuleId]: steps, [absenceRule]: [absence]}},
    ]
  })
}

/**
 * Builds the data about an official that compliance rules check. Null means 'none': the event has not happened, or the
 * official has no position type or level (rules.md 2, null). An unknown value is omitted instead. This can apply to
 * whether an absence is excused or has led to a case, to a national ID whose encryption key is lost, and to the number of probation
 * evaluations on a past date.
 */
const buildRuleRecord = (row: Row, keys: Deps['keys']): RuleRecord => ({
  id: row.id,
  label: fullName(row),
  unitId: row.unitId,
  facts: {
    ...nationalIdFact(row, keys),
    birthDate: row.birthDate,
    retiresOn: row.retiresOn,
    personnelType: row.personnelType,
    positionType: row.positionType,
    positionLevel: row.positionLevel,
    onProbationSince: row.onProbationSince,
    ...(row.probationEvaluations === null ? {} : {probationEvaluations: row.probationEvaluations}),
    ...(row.probationExtended === null ? {} : {probationExtended: row.probationExtended === 1}),
    probationExtendedAgain: row.probationExtendedAgain === 1,
    absentSince: row.absentSince,
    ...(row.absenceExcused === null ? {} : {absenceExcused: row.absenceExcused === 1}),
    disciplinaryCaseOpenedOn:
      row.disciplinaryCaseOpenedOn ?? (row.absentSince === null || row.noDisciplinaryCase === 1 ? null : undefined),
  },
})

function nationalIdFact(row: Row, keys: Deps['keys']): {nationalId?: string} {
  const nationalId = tryDecryptNationalId(keys, row)
  return nationalId === null ? {} : {nationalId}
}

function listFactChangeDates(db: Reader, after: Day, ids: string[] | null) {
  const of = (
    table: 'officialPosting' | 'officialStatus' | 'officialCircumstancePast',
    day: 'validFrom' | 'untilDay',
  ) =>
    db
      .selectFrom(table)
      .select(['officialId as id', `${day} as day`])
      .where(day, '>', after)
      .where('supersededAt', 'is', null)
      .$if(ids !== null, (query) => query.where('officialId', 'in', ids ?? []))
      .$castTo<FactChangeDate>()
  return of('officialPosting', 'validFrom')
    .unionAll(of('officialStatus', 'validFrom'))
    .unionAll(of('officialCircumstancePast', 'untilDay'))
    .unionAll(
      selectPendingOrderLines(db)
        .clearSelect()
        .select(['officialId as id', 'effectiveOn as day'])
        .where('effectiveOn', '>', after)
        .$if(ids !== null, (query) => query.where('officialId', 'in', ids ?? []))
        .$castTo<FactChangeDate>(),
    )
    .execute()
}

/** Defines how officials' records are loaded and checked against the compliance rules. */
export const officialRuleSubject: RuleSubject = {
  subject: officialSubjectDefinition,
  record: 'Official',
  facts: (deps, which, on = null, isFuture = false) =>
    readFilteredBatch(
      which,
      (batch) => loadRows(deps.db, batch, on === null ? selectOfficialsToCheckToday : selectAllOfficials),
      (rows) => buildRuleRecords(deps, rows, on, isFuture),
    ),
  turningDays: listFactChangeDates,
  touchedBy: {
    hears: ['Order'],
    ids: (db, events) =>
      listOfficialsInServiceOrders(
        db,
        events.map(({subjectId}) => subjectId),
      ),
  },
  mend: findFormToFixOfficialBreach,
  deadlineTask: wordProbationDeadline,
  owesDeadline: owesOfficialDeadline,
  staysWithUnit: {
    rules: [absenceRule, probationRuleId],
    selectRecordIds: (db, ids) => db.selectFrom('official').select('id').where('id', 'in', ids),
  },
  keeper: 'hr-head',
}
