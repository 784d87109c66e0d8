import {readdirSync} from 'node:fs'
import test from 'ava'
import {translateGlossaryTermsToEnglish as inEnglish, nameImportColumn, translator} from '#core'
import {readText} from '#lib'
import {personnelWorkbookColumns} from '#modules/personnel/workbook/columns.ts'
import {formatColumnProblem} from '#services/imports'

test('a stored label is translated with its dates and years, while names, typed text and numbers stay Thai', (t) => {
  for (const [stored, english] of Object.entries({
    'การบริหารจัดการความเสี่ยง ปีงบประมาณ 2570 จังหวัดยโสธร': 'Risk management, FY 2027 (2570), จังหวัดยโสธร',
    'การรายงานประจำเดือนของศูนย์ดำรงธรรม เดือนตุลาคม 2569 จังหวัดมุกดาหาร':
      'Monthly report of the Damrongtham centre, October 2026, Mukdahan Province',
    'นายต้น ดีมาก (ขยายเวลาครั้งที่ 1)': 'นายต้น ดีมาก (extension 1)',
    'นายต้น ดีมาก เลื่อนระดับ 26 ธ.ค. 2569': 'นายต้น ดีมาก: Promotion, 26 Dec 2026',
    'ข้อตรวจพบที่ 2 ใบสำคัญไม่ครบ (ครั้งที่ 1)': 'Finding 2 ใบสำคัญไม่ครบ (no. 1)',
    'มห 0017.1 (ศดธ.)/1 สำนักงานคลังจังหวัดมุกดาหาร': 'มห 0017.1 (ศดธ.)/1 Mukdahan Treasury Office',
    'Send by email: ร่างรายงานผลการตรวจสอบ': 'Send by email: Draft report',
    'ปลัดจังหวัด รักษาราชการแทน ผู้ว่าราชการจังหวัดมุกดาหาร':
      'Chief of Provincial Administration, acting for the Governor of Mukdahan',
    'หนังสือเชิญประชุม, version 1.': 'Meeting notice, version 1.',
    'หนังสือแจ้งมติ ที่ มห 0017.1/12': 'Notice of resolution มห 0017.1/12',
    'สุ่ม 30 จาก 1,420 รายการ วิธีสุ่มอย่างง่าย เลขตั้งต้น 77': '30 of 1,420 items, simple random, seed 77',
    'สำนักงานคลังจังหวัดมุกดาหาร ได้รับแจ้งข้อตรวจพบเมื่อวันที่ 3 มกราคม พ.ศ. 2570 กำหนดแล้วเสร็จวันที่ 17 กุมภาพันธ์ พ.ศ. 2570\nข้อเสนอแนะ: Count':
      'Mukdahan Treasury Office was notified of the finding on 3 January 2027. The action is due on 17 February 2027.\nRecommendation: Count',
    'ได้รับตามคำขอเอกสาร “Orders” ส่งโดย Ms Dao เมื่อ 25 พ.ย. 2569 10:00 น.':
      'Sent by Ms Dao on 25 Nov 2026 10:00 in response to the request for “Orders”',
    'ส่งหนังสือติดตามผล ไตรมาสที่ 1 ปีงบประมาณ 2570 ที่ มห 0017.6/12':
      'Sent the follow-up letter มห 0017.6/12 for quarter 1 of FY 2027 (2570)',
    'ป่าไร่, Village 6': 'Pa Rai, Village 6',
    '2 items, starting with การจัดการความรู้': '2 items, starting with Knowledge management',
  }))
    t.is(inEnglish(stored), english)
})

test('typed text that only resembles a stored label is not translated', (t) => {
  for (const text of ['ตรวจการเงิน ปีงบประมาณ 2570', 'อบรมครู ครั้งที่ 2', 'ส่งของ ภายใน 26 ธ.ค. 2569', '“การจัดการความรู้”'])
    t.is(inEnglish(text), text)
})

test('every item of the supplied checklists has an English title and, except in PMQA, English requirements', (t) => {
  for (const kind of readdirSync('rules/duties'))
    for (const file of readdirSync(`rules/duties/${kind}`))
      for (const {title, demands} of JSON.parse(readText(`rules/duties/${kind}/${file}`)).items)
        for (const text of [title, ...(kind === 'pmqa' ? [] : demands)]) t.notRegex(inEnglish(text), /\p{Script=Thai}/u)
})

test('an import’s column is named in English beside the Thai heading that the file must have', (t) => {
  t.is(nameImportColumn('เงินเดือน', 'en'), 'Salary (“เงินเดือน”)')
  t.is(nameImportColumn('เงินเดือน', 'th'), 'เงินเดือน')
  for (const {heading} of personnelWorkbookColumns) t.not(nameImportColumn(heading, 'en'), heading)
})

test('an import’s error names the column and its accepted words in English', (t) => {
  const hint = {key: 'workbook.choices', values: {choices: 'ยิ่งมากยิ่งดี, อื่นใด'}}
  const problem = {column: 'ทิศทาง', message: {key: 'table.problem.unknownWord', values: {value: 'ขึ้น'}}, hint}
  t.is(
    formatColumnProblem(problem, translator('en')),
    'Direction (“ทิศทาง”): “ขึ้น” was not recognised · Use one of: Higher is better (“ยิ่งมากยิ่งดี”), อื่นใด',
  )
  t.regex(formatColumnProblem(problem, translator('th')), /^ทิศทาง: [^A-Z]+$/)
})

test('the English notes of the supplied rules have no bare Buddhist Era year', (t) => {
  const files = readdirSync('rules', {recursive: true, encoding: 'utf8'}).filter((name) =>
    /(?<!cases)\.json$/.test(name),
  )
  const notes = files.flatMap((name): {note?: {en?: string}}[] => JSON.parse(readText(`rules/${name}`)).versions ?? [])
  t.true(notes.length > 100)
  t.deepEqual(
    notes.filter(({note}) => /(?<!B\.E\. |[(/\d])25\d\d\b/.test(note?.en ?? '')),
    [],
  )
})
