import {type Deps, transact} from '#core'
import {newId} from '#lib'
import {insertOfficials} from '#modules/personnel/official/official-batch.store.ts'
import {buildNewOfficialRow} from '#modules/personnel/official/official-row.ts'
import type {ParsedOfficial} from '#modules/personnel/workbook/reading.ts'
import {consoleCaller} from '../../console.ts'
import {fakeNationalId} from './personnel-file.ts'

let last = 500_000

/**
 * Inserts a fictitious official of a unit into the register. `more` overrides single values.
 * @returns The official's id.
 */
export async function insertTestOfficial(
  deps: Deps,
  unitId: string,
  more: Partial<ParsedOfficial> = {},
): Promise<string> {
  last += 1
  const official: ParsedOfficial = {
    nationalId: fakeNationalId(last),
    title: 'นาย',
    firstName: 'สมชาย',
    surname: `ใจดี`,
    birthDate: '1988-03-05',
    enteredOn: '2012-10-01',
    personnelType: 'ข้าราชการ',
    positionNumber: String(last),
    positionTitle: 'นักวิชาการเงินและบัญชี',
    positionType: 'วิชาการ',
    positionLevel: 'ชำนาญการ',
    unitId,
    salary: 2_547_000,
    positionSince: '2022-04-01',
    education: 'ปริญญาตรี',
    phone: '042-000-000',
    email: `person${last}@mukdahan.example`,
    status: 'ปฏิบัติราชการ',
    ...more,
  }
  const id = newId()
  await transact(deps, await consoleCaller(deps), async (tx) => {
    await insertOfficials(tx.db, [buildNewOfficialRow(deps.keys, id, official, tx.now)], tx)
    tx.record({type: 'test.official.made', subject: 'Official', subjectId: id, unitId})
  })
  return id
}
