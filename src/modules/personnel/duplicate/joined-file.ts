// Works out the one file that two become. Reads and writes nothing.
import type {Tx} from '#core'
import {newId} from '#lib'
import type {Day} from '#thai'
import {rowOn} from '../official/forthcoming/index.ts'
import {datedKinds} from '../official/official-correction.ts'
import type {DatedKind, DatedRows} from '../official/official-file.store.ts'
import {derivedOf, type OfficialRow} from '../official/official-row.ts'
import {leftService} from '../official/official-status.ts'

export type File = {row: OfficialRow; rows: DatedRows}
type DatedRow = DatedRows[DatedKind][number]

export type JoinedFile = {
  next: OfficialRow
  /** The rows that are valid afterwards, latest first. */
  rows: DatedRows
  superseded: Record<DatedKind, DatedRow[]>
  added: Record<DatedKind, DatedRow[]>
  /** The day on which he came back, if one file is of an earlier time in service. */
  backOn: Day | null
  /** What the files disagree on, so that one must be corrected first. */
  conflicts: ('status' | 'personnelType')[]
}

const isValid = ({supersededAt}: DatedRow): boolean => supersededAt === null

/** Whether `later` was begun for somebody who had left the service that `earlier` tells of. */
function isReturn(earlier: File, later: File): boolean {
  const leftOn = earlier.rows.status.find(isValid)?.validFrom ?? ''
  const {enteredOn} = later.row
  return earlier.row.status === leftService && earlier.row.enteredOn < enteredOn && leftOn <= enteredOn
}

/** `ordered`: the ids of the rows that orders wrote. */
export function joinFiles(
  kept: File,
  other: File,
  ordered: ReadonlySet<string>,
  times: Pick<Tx, 'today' | 'now'>,
): JoinedFile {
  const returned = isReturn(kept, other) ? other : isReturn(other, kept) ? kept : null
  const [present, second] = returned === other ? ([other, kept] as const) : ([kept, other] as const)
  const backOn = returned?.row.enteredOn ?? null
  const byKind = <T>(of: (kind: DatedKind) => T[]) =>
    Object.fromEntries(datedKinds.map((kind) => [kind, of(kind)])) as Record<DatedKind, T[]>
  const validIn = ({rows}: File, kind: DatedKind): DatedRow[] => rows[kind].filter(isValid)
  const all = byKind((kind) => [...validIn(present, kind), ...validIn(second, kind)])
  const rows = byKind((kind) => {
    // what the later file says without a day holds from his return, not from the beginning
    const first = validIn(present, kind).map((row) =>
      backOn && row.validFrom === null ? {...row, id: newId(), validFrom: backOn, recordedAt: times.now} : row,
    )
    // he may have left by an order on the very day of his return
    return oneEachDay([...first, ...validIn(second, kind)], backOn ? new Set() : ordered)
  })
  const next = rowOn(undatedOf(kept.row, present.row, second.row, backOn), rows as DatedRows, times)
  const conflicts: JoinedFile['conflicts'] = []
  if (!returned && (kept.row.status === leftService) !== (other.row.status === leftService)) conflicts.push('status')
  if (!returned && kept.row.personnelType !== other.row.personnelType) conflicts.push('personnelType')
  return {
    next,
    rows: rows as DatedRows,
    superseded: byKind((kind) => all[kind].filter((row) => !rows[kind].includes(row))),
    added: byKind((kind) => rows[kind].filter((row) => !all[kind].includes(row))),
    backOn,
    conflicts,
  }
}

/** Of the rows of one day, what an order wrote holds; else the first that says anything. */
function oneEachDay(rows: DatedRow[], ordered: ReadonlySet<string>): DatedRow[] {
  const days = [...Map.groupBy(rows, ({validFrom}) => validFrom ?? '')].sort(([a], [b]) => (a < b ? 1 : -1))
  const isFilled = (row: DatedRow) => !('salary' in row) || row.salary !== null
  return days.flatMap(([, same]) => same.find(({id}) => ordered.has(id)) ?? same.find(isFilled) ?? same.slice(0, 1))
}

const contact = ['sex', 'education', 'phone', 'email'] as const
const probation = ['onProbationSince', 'probationEvaluations', 'probationExtended', 'probationExtendedAgain'] as const
const absence = ['absentSince', 'absenceExcused', 'disciplinaryCaseOpenedOn'] as const

/** Who he is follows the file that is kept; how he serves, the present one. The second fills in what that leaves empty. */
function undatedOf(kept: OfficialRow, present: OfficialRow, second: OfficialRow, backOn: Day | null): OfficialRow {
  const filling = [...contact.map((field) => [field] as const), ...(backOn ? [] : [probation, absence])]
  const filled = filling.flatMap((fields) => (present[fields[0]] === null ? fields : []))
  const {id, nationalIdSealed, nationalIdIndex, title, firstName, surname, birthDate, createdAt, version} = kept
  const row: OfficialRow = {
    ...present,
    ...Object.fromEntries(filled.map((field) => [field, second[field]])),
    ...{id, nationalIdSealed, nationalIdIndex, title, firstName, surname, birthDate, createdAt, version},
    // time as another kind of staff is not service of this kind
    enteredOn: backOn && second.personnelType === present.personnelType ? second.enteredOn : present.enteredOn,
  }
  const derived = derivedOf(row, row.formerNames)
  return {...row, ...derived, retiresOn: present.birthDate === birthDate ? present.retiresOn : derived.retiresOn}
}
