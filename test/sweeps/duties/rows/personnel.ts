import {postOfficialCorrection} from '../../../support/modules/personnel/official-form.ts'
import {fakeNationalId} from '../../../support/modules/personnel/personnel-file.ts'
import {setUpOfficeWithPersonnelFile} from '../../../support/modules/personnel/probation.ts'
import {createFormSubmitterForLink} from '../linked-form.ts'
import type {BreachRuleTestCase, DeadlineRuleTestCase, RuleTestCases} from '../row.ts'

type Typed = Record<string, string>

const probation = 'civil-service/probation-evaluated'
const onProbationSince = '2026-08-01'
const extendedTwice = {probationExtended: 'yes', probationExtendedAgain: 'yes'}

const evaluationRow = (step: string, probationEvaluations: string, dueOn: string): DeadlineRuleTestCase => ({
  rule: probation,
  step,
  arrange: async (t) => ({
    ...(await setUpOfficeWithPersonnelFile(t, {onProbationSince, probationEvaluations, ...extendedTwice})),
    dueOn,
    perform: (evaluatedOn, form) => form.send({evaluatedOn}),
  }),
})

const fileRow = (rule: string, wrong: Typed, right: Typed): BreachRuleTestCase => ({
  rule,
  arrange: async (t) => ({
    ...(await setUpOfficeWithPersonnelFile(t, wrong)),
    resolve: (form) => form.send({...right, reason: 'ตามหลักฐาน'}),
  }),
})

const orderRow = (rule: string, heading: Typed, line: Typed, right: Typed): BreachRuleTestCase => ({
  rule,
  async arrange(t) {
    const {deps, owner, id} = await setUpOfficeWithPersonnelFile(t)
    const {location} = await owner.post('/personnel/orders', {subject: 'คำสั่ง', effectiveOn: '2027-02-01', ...heading})
    t.is((await owner.post(`${location}/lines`, {officialId: id, ...line})).status, 303)
    async function stateAdministration() {
      const entry = await deps.db.selectFrom('personnelOrderLine').select('id').executeTakeFirstOrThrow()
      await createFormSubmitterForLink(t, owner, `/personnel/orders/lines/${entry.id}/facts`).send({
        administration: 'provincial',
      })
    }
    if (line.toPositionLevel) await stateAdministration()
    return {
      deps,
      owner,
      async resolve(form) {
        await form.send(right)
        // A changed order entry may refer to another position, so HR must state again whether the position belongs to
        // the provincial administration.
        if (right.toPositionLevel) await stateAdministration()
      },
    }
  },
})

const post = (toPositionLevel: string) => ({toPositionType: 'วิชาการ', toPositionLevel})

export const rows: RuleTestCases = {
  deadlines: [
    {...evaluationRow('initial period', '1', '2027-02-01'), secondDueOn: '2027-05-01'},
    evaluationRow('first extension', '2', '2027-05-01'),
    evaluationRow('second extension', '3', '2027-08-01'),
    {
      rule: probation,
      step: 'order on the result',
      async arrange(t) {
        const office = await setUpOfficeWithPersonnelFile(t, {onProbationSince, probationEvaluations: '2'})
        return {
          ...office,
          dueOn: '2027-08-01',
          // The linked form only drafts an order. The duty is then fulfilled by an order that the parent department
          // signs.
          async perform(day, form) {
            await form.send({effectiveOn: day})
            await office.pass(day)
          },
        }
      },
    },
  ],
  breaches: [
    fileRow(
      'civil-service/absence-over-15-days',
      {absentSince: '2026-12-01', absenceExcused: 'no', noDisciplinaryCase: 'yes'},
      {disciplinaryCaseOpenedOn: '2027-01-10'},
    ),
    fileRow('civil-service/retirement-date', {retiresOn: '2049-10-01'}, {retiresOn: '2048-10-01'}),
    orderRow(
      'civil-service/demotion-with-consent',
      {kind: 'relocate'},
      {...post('ปฏิบัติการ'), toPositionTitle: 'นักวิชาการ', consent: 'no'},
      {consent: 'yes'},
    ),
    orderRow(
      'civil-service/governor-appointing-power',
      {kind: 'promote'},
      {...post('เชี่ยวชาญ'), unusualConfirmed: 'yes'},
      {toPositionLevel: 'ชำนาญการพิเศษ'},
    ),
    orderRow(
      'civil-service/promotion-and-transfer-by-department-or-delegation',
      {kind: 'promote', delegationCited: 'no'},
      post('ชำนาญการพิเศษ'),
      {delegationCited: 'yes'},
    ),
    orderRow(
      'civil-service/promotion-time-in-level',
      {kind: 'promote', effectiveOn: '2026-03-31'},
      post('ชำนาญการพิเศษ'),
      {effectiveOn: '2026-04-01'},
    ),
    orderRow(
      'civil-service/resignation-notice',
      {kind: 'resign'},
      {submittedOn: '2027-01-10', heldDays: '0', politicalOrElection: 'no'},
      {submittedOn: '2026-12-10'},
    ),
  ],
  enforced: [
    {
      rules: ['interior/national-id-valid', 'civil-service/retirement-date'],
      async prove(t) {
        const {deps, owner, id, change} = await setUpOfficeWithPersonnelFile(t)
        const refused = await postOfficialCorrection(owner, id, {nationalId: '1234567890122'})
        t.regex(refused.text, /href="#f-nationalId"/)
        await change({nationalId: fakeNationalId(7), birthDate: '1987-03-05', retiresOn: ''})
        t.like(await deps.db.selectFrom('official').select('retiresOn').execute(), [{retiresOn: '2047-10-01'}])
      },
    },
  ],
}
