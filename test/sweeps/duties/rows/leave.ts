import {leavesPath, officialLeavePath} from '#modules/personnel/leave/leave.ts'
import {setUpOfficeForLeaveTests} from '../../../support/modules/personnel/leave.ts'
import type {BreachRuleTestCase, EnforcedRuleTestCase, RuleTestCases} from '../row.ts'
import {checkAndListRuleResults} from '../scenarios.ts'

type Typed = Record<string, string>
type Case = [rule: string, wrong: Typed, right: Typed, official?: Parameters<typeof setUpOfficeForLeaveTests>[1]]

const employee = {personnelType: 'พนักงานราชการ', positionType: null, positionLevel: null} as const
const leave = (kind: string, to: string) => ({kind, from: '2026-02-02', to})
const shortened = {to: '2026-02-03'}
const signed = {decidedOn: '2027-01-15', decidedByName: 'นางคลัง จังหวัด', signedAs: 'head'}

const refusedOnScreen: Case[] = [
  ['prime-minister/vacation-days', leave('vacation', '2026-03-31'), shortened],
  ['civil-service/employee-vacation-days', leave('vacation', '2026-02-27'), shortened, employee],
  ['prime-minister/maternity-leave', leave('maternity', '2026-06-30'), shortened],
  ['prime-minister/paternity-leave', {...leave('paternity', '2026-02-27'), birthOn: '2026-02-01'}, shortened],
  [
    'prime-minister/vacation-after-six-months',
    leave('vacation', '2026-02-03'),
    {from: '2026-09-01', to: '2026-09-02'},
    {enteredOn: '2026-01-05', positionSince: null},
  ],
]

const warnedOnScreen: Case[] = [
  ['civil-service/employee-leave-paid', leave('personal', '2026-02-20'), shortened, employee],
  ['interior/leave-approver', leave('personal', '2026-03-25'), shortened],
  ['interior/leave-within-delegation', {...leave('personal', '2026-02-03'), signedAs: 'none'}, {signedAs: 'head'}],
  ['prime-minister/long-leave', leave('child-care', '2026-11-30'), shortened],
  ['prime-minister/personal-leave-paid', leave('personal', '2026-04-30'), shortened],
  [
    'prime-minister/sick-leave-certificate',
    {...leave('sick', '2026-03-27'), hasCertificate: 'no'},
    {hasCertificate: 'yes'},
  ],
  ['prime-minister/sick-leave-paid', leave('sick', '2026-05-29'), shortened],
]

/**
 * Builds a test case in which leave approved on paper breaks a rule. The leave ended long ago, and a full compliance
 * check must still report it.
 */
const paperRow = ([rule, wrong, right, official]: Case): BreachRuleTestCase => ({
  rule,
  async arrange(t) {
    const {deps, id, clerk} = await setUpOfficeForLeaveTests(t, official)
    t.is((await clerk.post(`${officialLeavePath(id)}/paper`, {...signed, ...wrong})).status, 303)
    t.like(await checkAndListRuleResults({deps}, rule, {full: true}), [{state: 'past'}])
    return {deps, owner: clerk, resolve: (form) => form.send({...right, why: 'พิมพ์ผิด'})}
  },
})

const refusalRow = ([rule, wrong, right, official]: Case): EnforcedRuleTestCase => ({
  rules: [rule],
  async prove(t) {
    const {id, self, clerk} = await setUpOfficeForLeaveTests(t, official)
    const asked = await clerk.post(`${officialLeavePath(id)}/paper`, {...signed, ...wrong, confirmed: 'none'})
    t.regex(asked.text, /หากข้อมูลตรงกับใบลาที่ลงนามแล้ว/)
    t.is((await self.post(`${leavesPath}/new`, wrong)).status, 422)
    t.is((await self.post(`${leavesPath}/new`, {...wrong, ...right})).status, 303)
  },
})

export const rows: RuleTestCases = {
  deadlines: [],
  breaches: [
    ...[...refusedOnScreen, ...warnedOnScreen].map(paperRow),
    {
      rule: 'prime-minister/ordination-leave',
      async arrange(t) {
        const {deps, self, clerk} = await setUpOfficeForLeaveTests(t)
        await self.post(`${leavesPath}/new`, {
          kind: 'ordination',
          from: '2027-02-01',
          to: '2027-02-20',
          ceremonyOn: '2027-02-02',
        })
        return {deps, owner: clerk, resolve: (form) => form.send({outcome: 'approve', ...signed})}
      },
    },
  ],
  enforced: refusedOnScreen.map(refusalRow),
}
