// Seeds the entries, such as royal decorations, in the personnel files of the example province's officials.
import {type Caller, type Deps, transact} from '#core'
import {type NewEntry, recordEntries} from '#modules/personnel/entry/entry-batch.actions.ts'
import {type EntryKind, findEntryKind} from '#modules/personnel/entry/entry-kind.ts'
import {selectCorrectableOfficials} from '#modules/personnel/official/official-records.store.ts'
import {addDays, addYears, buddhistEraYearOffset, type Day, yearOf} from '#thai'
import {sortByThaiName} from '../workbook.ts'
import {filesText as text} from './texts/index.ts'

type Person = Awaited<ReturnType<typeof selectCorrectableOfficials>>[number]

const kind = (name: string) => findEntryKind(name) as EntryKind
const decorations = ['เบญจมาภรณ์มงกุฎไทย (บ.ม.)', 'จัตุรถาภรณ์มงกุฎไทย (จ.ม.)', 'ตริตาภรณ์มงกุฎไทย (ต.ม.)']

const pick = <T>(some: readonly T[], at: number): T => some[at % some.length] as T

/**
 * Builds a person's file entries. They vary only by the person's index in name order, so every run of the demo produces
 * the same entries.
 */
function buildEntries(person: Person, at: number, today: Day): NewEntry[] {
  const {enteredOn, personnelType, unitId, ministry} = person
  const official = {id: person.id, unitId}
  const entry = (name: string, validFrom: Day | null, validTo: Day | null, details: NewEntry['given']['details']) => ({
    official,
    kind: kind(name),
    given: {validFrom, validTo, details},
  })
  const day = (years: number) => addDays(addYears(today, -years), -(at % 200))
  const department = `สำนักงานปลัด${ministry}`
  const entries = [
    entry('belonging', enteredOn, null, {
      ministry,
      department,
      // For a few officials, the example does not record whether the position belongs to the provincial or the central
      // administration.
      administration: at % 25 === 3 ? null : 'provincial',
      registerKeeper: department,
      payer: department,
    }),
    entry('education', addYears(enteredOn, -1), null, {
      educationLevel: 'bachelor',
      degree: pick(text.degrees, at),
      major: null,
      institution: pick(text.schools, at),
      country: null,
    }),
  ]
  if (day(1) >= enteredOn)
    entries.push(
      entry('training', day(1), addDays(day(1), 1), {
        course: pick(text.courses, at),
        trainingKind: at % 3 === 0 ? 'online' : 'course',
        organiser: 'สำนักงานจังหวัดมุกดาหาร',
        hours: 6 + (at % 3) * 6,
        certificate: at % 2 === 0 ? `มห ${at + 1}/2569` : null,
      }),
    )
  if (personnelType === 'ข้าราชการ' && addYears(enteredOn, 10) <= today)
    entries.push(entry('decoration', addYears(enteredOn, 9), null, {decoration: pick(decorations, at), gazette: null}))
  if (personnelType === 'พนักงานราชการ') {
    const signed = at % 7 === 0 ? addDays(addYears(today, -4), 90) : addDays(addYears(today, -2), -(at % 90))
    const begun = signed < enteredOn ? enteredOn : signed
    entries.push(
      entry('contract', begun, addDays(addYears(begun, 4), -1), {
        contractNumber: `${at + 1}/${yearOf(begun) + buddhistEraYearOffset}`,
        payGroup: pick(['administration', 'services', 'technical'], at),
        insured: 'yes',
      }),
    )
  }
  if (personnelType === 'ลูกจ้างประจำ')
    entries.push(
      entry('wage', addDays(addYears(today, -1), 60), null, {
        wageGroup: pick(['basic', 'support', 'craft'], at),
        wageStep: `${15 + (at % 12)}.5`,
        wageAmount: null,
      }),
    )
  return entries
}

/**
 * Creates the entries in the demo officials' personnel files in one transaction, as HR's initial workbook import would.
 */
export async function seedPersonnelFileEntries(deps: Deps, caller: Caller): Promise<void> {
  const today = deps.clock.today()
  const people = sortByThaiName(await selectCorrectableOfficials(deps.db, caller.ability)).filter(
    ({id}) => id !== caller.actor.officialId,
  )
  const entries = people.flatMap((person, at) => buildEntries(person, at, today))
  await transact(deps, caller, (tx) => recordEntries(tx, entries))
}
