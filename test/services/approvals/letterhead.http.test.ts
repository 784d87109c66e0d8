import test from 'ava'
import {readApprovalPage, setUpApprovalOffice} from '../../support/services/paper-office.ts'

test('a memorandum’s letterhead names its unit, together with the parent office if the unit is a group', async (t) => {
  const office = await setUpApprovalOffice(t)
  const {id, clerk, proposed} = office
  const heads = {
    สำนักงานคลังจังหวัดมุกดาหาร: 'สำนักงานคลังจังหวัดมุกดาหาร',
    สำนักงานจังหวัดมุกดาหาร: 'สำนักงานจังหวัดมุกดาหาร',
    กลุ่มงานอำนวยการ: 'กลุ่มงานอำนวยการ สำนักงานจังหวัดมุกดาหาร',
    กลุ่มงานควบคุมโรคติดต่อ: 'กลุ่มงานควบคุมโรคติดต่อ สำนักงานสาธารณสุขจังหวัดมุกดาหาร',
    หน่วยงานตรวจสอบภายใน: 'หน่วยงานตรวจสอบภายใน สำนักงานจังหวัดมุกดาหาร',
  }
  for (const [unit, head] of Object.entries(heads)) {
    const paper = await proposed({unit: id(unit)})
    const {text} = await clerk.client.get(`${paper}/print`)
    t.is(/<strong class="memo-label">ส่วนราชการ<\/strong> ([^<]*)</.exec(text)?.[1], head)
    t.regex(text, /<strong>เรียน<\/strong> ผู้ว่าราชการจังหวัดมุกดาหาร/)
  }
  const print = `${await proposed({by: office.auditor})}/print`
  await office.deps.db.updateTable('official').set({positionTitle: 'นิติกร'}).execute()
  t.like(
    await readApprovalPage(office.auditor, print),
    {from: heads.หน่วยงานตรวจสอบภายใน, signerPost: 'นักวิชาการเงินและบัญชีชำนาญการ'},
    'a proposer with a personnel file writes from the post and unit of that day',
  )
})
