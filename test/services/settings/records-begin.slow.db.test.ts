import test from 'ava'
import {serve} from '../../support/app.ts'
import {signedInClient} from '../../support/people.ts'
import {openReleasedDatabase, upgradeTestDatabase} from '../../support/releases/released.ts'
import {setRecordsBeginDate} from '../../support/services/live.ts'

test.serial(
  'after an upgrade, published figures for a period before record-keeping began show as unknown instead of zero',
  async (t) => {
    const deps = await upgradeTestDatabase(await openReleasedDatabase(t, 2))
    const nobody = await serve(t, deps)
    const published: Record<string, string> = {}
    const hrefs: string[] = (await nobody.getJson('/open/2569')).json().items.map(({href}: {href: string}) => href)
    for (const href of hrefs)
      for (const part of (await nobody.getJson(href)).json().parts) published[part.title] = JSON.stringify(part.blocks)
    t.regex(published.รายงานผลการบริหารทรัพยากรบุคคล ?? '', /จึงไม่ทราบจำนวน/)
    t.notRegex(published.รายงานผลการบริหารทรัพยากรบุคคล ?? '', /"0"/)
    for (const title of ['สถิติเรื่องร้องเรียนการทุจริตและประพฤติมิชอบ', 'รายงานการรับของขวัญและของกำนัล']) {
      t.regex(published[title] ?? '', /เริ่มบันทึก/)
      t.notRegex(published[title] ?? '', /"ไม่มี"|ไม่มีรายงาน/)
    }

    await setRecordsBeginDate(deps, 'records.ethics', '2026-10-01')
    const ethics = []
    for (const href of hrefs)
      for (const part of (await nobody.getJson(href)).json().parts)
        if (part.title.includes('จริยธรรม') && part.blocks.length > 0) ethics.push(JSON.stringify(part.blocks))
    t.true(ethics.length > 0)
    for (const blocks of ethics) {
      t.regex(blocks, /จึงไม่ทราบจำนวน.*กลุ่มงานบริหารทรัพยากรบุคคล/)
      t.notRegex(blocks, /"ไม่มี"/)
    }

    await setRecordsBeginDate(deps, 'records.complaints', '2025-07-01')
    const hr = await signedInClient(deps, nobody, 'hr-head')
    const {tables, unrecorded} = (await hr.getJson('/integrity/statistics?year=2568&report=ita&edition=own')).json()
    t.regex(unrecorded.text, /1 ก\.ค\. 2568 ตัวเลขจึงไม่ครบ/)
    const totals = tables[0].rows.map((row: {text: string}[]) => row[1]?.text)
    t.deepEqual([totals[0], totals[8], totals[11]], ['ไม่ได้บันทึก', 'ไม่ได้บันทึก', 'ไม่มี'])
  },
)
