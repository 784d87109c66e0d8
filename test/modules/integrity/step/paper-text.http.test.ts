import test, {type ExecutionContext} from 'ava'
import type {Deps} from '#core'
import {newStepPath} from '#modules/integrity/docket/docket.ts'
import {docketStepApproval} from '#modules/integrity/step/proposal.ts'
import {mapStrings} from '#services/documents'
import {changeSettings} from '#services/settings'
import {onceOf} from '../../../support/database.ts'
import {insertTestCommittee} from '../../../support/modules/committee/committees.ts'
import {listInvalidFields} from '../../../support/modules/integrity/dockets.ts'
import {setUpDisciplinaryInquiryOffice} from '../../../support/modules/integrity/inquiries.ts'
import {
  offenceInput,
  salaryDeductionInput,
  setUpDisciplinaryDecisionOffice,
  suspensionInput,
} from '../../../support/services/disciplinary-decisions.ts'

const once = onceOf(test)

/**
 * Simulates a document that an earlier release submitted for signature, by replacing the wording `present` with
 * `earlier`. Asserts that the document is not reported as outdated.
 */
async function acceptsEarlierText(t: ExecutionContext, deps: Deps, present: RegExp, earlier: string) {
  const step = await deps.db
    .selectFrom('docketStep')
    .selectAll()
    .where('state', '=', 'proposed')
    .executeTakeFirstOrThrow()
  const store = (paper: string | null) =>
    deps.db.updateTable('docketStep').set({paper}).where('id', '=', step.id).execute()
  const document = {...JSON.parse(step.paper ?? ''), wording: undefined}
  t.regex(JSON.stringify(document), present)
  await store(JSON.stringify(document).replace(present, earlier))
  const request = {subjectId: step.id, proposedOn: step.onDay, document, names: {}}
  t.deepEqual(await docketStepApproval.drifted?.(deps, deps.db, request, step.onDay), [])
  const paper = JSON.parse(step.paper ?? '')
  const reword = (values: object) => mapStrings(values, (text) => text.replace(present, earlier))
  await store(JSON.stringify({...paper, wording: {...paper.wording, required: reword(paper.wording.required)}}))
  t.deepEqual(await docketStepApproval.drifted?.(deps, deps.db, request, step.onDay), [], 'with its placeholders')
  await store(step.paper)
}

once(
  'a memorandum shows its submitter’s position and unit, and a letter shows the unit and telephone number in its footer',
  async (t) => {
    const {caseOf, bySystem} = await setUpDisciplinaryInquiryOffice(t)
    await bySystem((tx) =>
      changeSettings(tx, 'ตั้งค่า', {'office.name': 'สำนักงานจังหวัดมุกดาหาร', 'office.phone': '0 4200 0000'}),
    )
    const {take, paper} = await caseOf(null)
    await take('grounds-decided', {grounds: 'serious', words: 'มีหลักฐาน'})
    t.regex(
      await paper('grounds-decided'),
      /ส่วนราชการ<\/strong> สำนักงานคลัง.*เรียน<\/strong> ผู้ว่าราชการจังหวัดมุกดาหาร.*รับเรื่อง\)<\/p>\s*<p>นักวิชาการเงิน/s,
    )
    await take('told', {what: 'receipt'})
    t.regex(await paper('told'), /สำนักงานคลังจังหวัดมุกดาหาร\s*<br>\s*โทร\. 0 4200 0000/)
  },
)

once(
  'the inquiry’s chair signs a request for more time, and an order that decides an objection does not mention the deadline for deciding it',
  async (t) => {
    const {deps, caseOf, lawyer} = await setUpDisciplinaryInquiryOffice(t)
    const {appoint, take, send, paper, keysOf, latest, sign} = await caseOf()
    await appoint()
    await take('extended', {of: 'inquiry', days: '30', words: 'รอเอกสาร'})
    t.regex(await paper('extended'), /เที่ยงธรรม\)<\/p>\s*<p>ประธานกรรมการสอบสวน/)
    const [member = ''] = await keysOf(lawyer)
    await take('objection', {member, ground: 'quarrel', words: 'เคยมีคดีต่อกัน'})
    await send('objection-decided', {objection: (await latest('objection')).id, outcome: 'refused', words: 'ไม่พบคดี'})
    await acceptsEarlierText(t, deps, /"ไม่มีคำชี้แจง"}/, '$&,{"label":"ต้องสั่งภายในวันที่","value":"30 มกราคม พ.ศ. 2570"}')
    await sign()
    t.notRegex(await paper('objection-decided'), /ต้องสั่ง(คำคัดค้าน)?ภายใน/)
  },
)

once('a suspension order says either "prosecuted" or "suspected of a crime"', async (t) => {
  const {begun, colleague, officer} = await setUpDisciplinaryDecisionOffice(t)
  for (const [cause, name, ground] of [
    ['prosecuted', 'สมพร ดงหลวง', 'ถูกฟ้องคดีอาญา'],
    ['suspected', 'สุชาติ หว้านใหญ่', 'ต้องหาว่ากระทำความผิดอาญา'],
  ] as const) {
    const {id, take, paper} = await begun('serious', await colleague(name))
    const {text} = await officer.get(newStepPath(id, 'suspended'))
    t.true(text.includes(`value="${cause}"`) && !text.includes('value="criminal"'))
    await take('suspended', {...suspensionInput, cause})
    t.true((await paper()).includes(` ${ground} ในเรื่อง`), cause)
  }
})

once(
  'an expulsion order puts the name inside the Thai verb phrase, and an order submitted in the earlier wording can still be signed',
  async (t) => {
    const {deps, serious} = await setUpDisciplinaryDecisionOffice(t)
    await (await serious()).send('penalty-ordered', {...offenceInput, penalty: 'ไล่ออก'})
    await acceptsEarlierText(t, deps, /ลงโทษไล่ (นายผิด วินัยจริง) ออกจากราชการ/, 'ลงโทษไล่ออกจากราชการ $1')
  },
)

for (const [kind, fields] of [
  ['amended', {was: 'ผู้รับจ้าง', reads: 'ผู้ขาย'}],
  ['revoked', {}],
] as const)
  once(
    `a penalty is ${kind} by an order that names the official and the power, unless it was submitted without them`,
    async (t) => {
      const {deps, minor} = await setUpDisciplinaryDecisionOffice(t)
      const {take, send, sign, page, paper} = await minor()
      await take('penalty-ordered', salaryDeductionInput)
      await send(kind, {step: (await page()).steps[0].id, words: 'พิมพ์ผิด', ...fields})
      await acceptsEarlierText(t, deps, /ซึ่งมีผลต่อ .*? (?=นั้น")|อาศัยอำนาจตามความใน .*?\) /g, '')
      t.is((await sign()).status, 200)
      t.regex(await paper(), /ซึ่งมีผลต่อ นายผิด วินัยจริง ตำแหน่ง.*อาศัยอำนาจตามความใน \.+ \(ระบุมาตราและกฎหมายที่ให้อำนาจ\) จึง/)
    },
  )

once('a grievance decision states the further remedy, unless it was submitted without it', async (t) => {
  const {deps, docket, officer} = await setUpDisciplinaryDecisionOffice(t)
  const {put, send, sign, page} = await docket({kind: 'grievance'}, [])
  await put('grievance-filed', {causeKnownOn: '2026-09-20'}, '2026-10-01')
  await send('grievance-decided', {outcome: 'dismissed', words: 'ไม่มีหลักฐาน'})
  await acceptsEarlierText(
    t,
    deps,
    /,{"kind":"text","text":"(จึงวินิจฉัย[^"]*)"}],"closing":"หากผู้ร้องทุกข์[^"]*"/,
    '],"closing":"$1"',
  )
  t.is((await sign()).status, 200)
  t.regex((await officer.get((await page()).steps[0].paper)).text, /ไม่เห็นด้วยกับคำวินิจฉัยนี้ มีสิทธิโต้แย้งต่อ.*ระบุกฎหมายและมาตรา/)
})

once(
  'in a case that needed no inquiry, the letter to the committee states the accusation or else refers to the case file',
  async (t) => {
    const {deps, caseOf, province} = await setUpDisciplinaryInquiryOffice(t)
    await insertTestCommittee(deps, province)
    const manifest = {ground: 'sentence', proof: 'คำพิพากษา', words: 'คดีถึงที่สุด'}
    const letter = {to: 'province', words: 'เห็นควรลงโทษ'}
    const stated = await caseOf('serious', {witnesses: 'นางสมพร เห็นจริง'})
    t.deepEqual(listInvalidFields(await stated.send('manifest', {...manifest, matter: 'ยักยอกเงินของนางสมพร เห็นจริง'})), [
      'matter',
    ])
    await stated.take('manifest', {...manifest, matter: 'ยักยอกเงินค่าสินค้า'})
    await stated.take('sent-to-committee', letter)
    t.regex(await stated.paper('sent-to-committee'), /ในเรื่อง ยักยอกเงินค่าสินค้า และ/)
    const unstated = await caseOf()
    await unstated.take('manifest', manifest)
    await unstated.send('sent-to-committee', letter)
    await acceptsEarlierText(t, deps, /ที่ปรากฏตามสำนวนที่ส่งมาด้วย \(ลักษณะเรื่อง: (.*?)\)/, '$1')
  },
)

once(
  'a printed approval request shows the document number of a memorandum, but not the number of an order',
  async (t) => {
    const {deps, head, caseOf} = await setUpDisciplinaryInquiryOffice(t)
    const {take, appoint} = await caseOf(null)
    await take('grounds-decided', {grounds: 'serious', words: 'มีหลักฐาน', letter: 'มห 0017.5/ล 12'})
    await appoint()
    const numbers = []
    for (const {id} of await deps.db.selectFrom('decision').select('id').orderBy('id').execute())
      numbers.push((await head.getJson(`/decisions/${id}/print`)).json().letter)
    t.deepEqual(numbers, ['มห 0017.5/ล 12', null])
  },
)

once(
  'with three committee members, the meeting record prints two signatures in the first row and the third in a second row of the same style',
  async (t) => {
    const {appoint, take, meeting, paper} = await (await setUpDisciplinaryInquiryOffice(t)).caseOf()
    await appoint()
    await take('meeting', await meeting('first'))
    const rows = (await paper('meeting')).split('class="sign-lines"').slice(1)
    t.deepEqual(
      rows.map((row) => row.match(/class="sign-line"/g)?.length),
      [2, 1],
    )
  },
)
