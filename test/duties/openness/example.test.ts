import test from 'ava'
import {provinceUnit} from '../../../src/compliance/index.ts'
import {opennessFacts} from '../../../src/duties/openness/index.ts'
import {exampleProvince, seeded} from '../../support/example.ts'
import {linesOf} from '../../support/live.ts'

test('the example published all of last year, and its audit results name no agency', async (t) => {
  const parts = await seeded(t, exampleProvince)
  const province = (await provinceUnit(parts.db)) ?? ''
  t.deepEqual(await opennessFacts(parts.db, province, 2569), {
    disclosureClosesOn: '2026-04-30',
    disclosureItemsUnpublished: 0,
    giftReportPublishedOn: '2026-04-20',
  })
  const rows = await parts.db.selectFrom('disclosure').select('pages').where('url', 'is', null).execute()
  const produced = rows.flatMap(({pages}) => JSON.parse(pages))
  for (const page of ['development-plan', 'corruption-risks']) t.true(produced.includes(page), page)
  const results = String(await linesOf({parts, province}, 'audit-results', 2569))
  t.regex(results, /ข้อตรวจพบที่แจ้งหน่วยรับตรวจระหว่างปี \| [1-9]/)
  t.notRegex(results, /สำนักงาน|ที่ทำการ/)
})
