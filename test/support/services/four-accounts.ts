import type {ExecutionContext} from 'ava'
import type {Role} from '#core'
import {demo as nameOffice} from '#example/settings.ts'
import {serve, testDeps} from '../app.ts'
import {insertTestOfficial} from '../modules/personnel/officials.ts'
import {insertExampleUnits} from '../modules/personnel/province.ts'
import {createTestPerson} from '../people.ts'

/**
 * Sets up the smallest possible office on 25 January 2570, with accounts for an administrator, HR, an auditor and a
 * committee secretary. The governor, deputy, Chief of the Provincial Office and treasurer have a personnel file but no
 * account.
 */
export async function setUpFourAccountOffice(t: ExecutionContext) {
  const deps = await testDeps(t, {today: '2027-01-25'})
  const {id} = await insertExampleUnits(deps)
  await nameOffice(deps)
  const nobody = await serve(t, deps)
  const provinceId = id('จังหวัดมุกดาหาร')
  const home = id('สำนักงานจังหวัดมุกดาหาร')
  const treasury = id('สำนักงานคลังจังหวัดมุกดาหาร')

  async function official(called: string, unitId = home, more: Parameters<typeof insertTestOfficial>[2] = {}) {
    const [firstName = '', surname = ''] = called.split(' ')
    return {name: `นาย${called}`, officialId: await insertTestOfficial(deps, unitId, {firstName, surname, ...more})}
  }
  async function account(role: Role, who: {name: string; officialId: string}, unitId: string | null = provinceId) {
    const made = await createTestPerson(deps, {roles: [role], unitId, ...who})
    return {...who, ...made, client: nobody.as(made.cookie)}
  }
  const executive = {positionType: 'บริหาร', positionLevel: 'สูง'} as const
  const director = {positionType: 'อำนวยการ', positionLevel: 'สูง'} as const
  return {
    ...{deps, id, nobody, provinceId, home, treasury, official, account},
    admin: await account('administrator', await official('ดูแล ระบบดี'), null),
    hr: await account('hr-head', await official('หาญ ดูแลคน')),
    auditor: await account('chief-auditor', await official('เที่ยง ตรวจดี', id('หน่วยงานตรวจสอบภายใน'))),
    secretary: await account('committee-secretary', await official('วาระ ประชุมดี')),
    governor: await official('ปกครอง เมืองมั่น', home, {...executive, positionTitle: 'ผู้ว่าราชการจังหวัด'}),
    deputy: await official('สำรอง มั่นคง', home, {...executive, positionTitle: 'รองผู้ว่าราชการจังหวัด'}),
    chief: await official('อำนวย การดี', home, {...director, positionTitle: 'หัวหน้าสำนักงานจังหวัด'}),
    treasurer: await official('มั่งมี ทรัพย์ดี', treasury, {...director, positionTitle: 'คลังจังหวัด'}),
    /** A treasury official without any authority to sign. */
    clerk: await official('เสมียน จดดี', treasury),
  }
}

export type FourAccountOffice = Awaited<ReturnType<typeof setUpFourAccountOffice>>
