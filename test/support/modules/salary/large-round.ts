// An office with a salary round of many officials in one pool.
import type {ExecutionContext} from 'ava'
import {transact} from '#core'
import {newId} from '#lib'
import {insertOfficials} from '#modules/personnel/official/official-batch.store.ts'
import {buildNewOfficialRow} from '#modules/personnel/official/official-row.ts'
import {consoleCaller} from '../../console.ts'
import {fakeNationalId} from '../personnel/personnel-file.ts'
import {energyOfficeName, setUpSalaryRoundOffice} from './salary.ts'

/** Sets up the salary office with `count` further officials, called `คนที่<number> วัดผล`, and their scores. */
export async function setUpLargeSalaryOffice(t: ExecutionContext, count: number) {
  const office = await setUpSalaryRoundOffice(t)
  const {deps} = office
  const unitId = office.id(energyOfficeName)
  const people = Array.from({length: count}, (_, at) => ({
    ...{
      nationalId: fakeNationalId(at + 1),
      title: 'นาย',
      firstName: `คนที่${at}`,
      surname: 'วัดผล',
      birthDate: '1988-03-05',
    },
    ...{enteredOn: '2012-10-01', personnelType: 'ข้าราชการ', positionNumber: String(at), positionTitle: 'นิติกร'},
    ...{positionType: 'วิชาการ', positionLevel: 'ชำนาญการ', unitId, salary: 2_500_000 + (at % 900) * 2000},
    ...{positionSince: null, education: null, phone: null, email: null, status: 'ปฏิบัติราชการ'},
  }))
  await transact(deps, await consoleCaller(deps), async (tx) => {
    await insertOfficials(
      tx.db,
      people.map((each) => buildNewOfficialRow(deps.keys, newId(), each as never, tx.now)),
      tx,
    )
    tx.record({type: 'test.official.made', subject: 'Official', subjectId: unitId, unitId})
  })
  await office.score(people.map(({firstName, surname}, at) => `${firstName} ${surname},${60 + (at % 40)}`))
  return office
}
