import test from 'ava'
import {translator} from '#core'
import {findRootUnitId} from '#modules/compliance'
import {loadOpennessComplianceFacts} from '#modules/duties/openness/index.ts'
import {listPmqaIndicators} from '#modules/duties/pmqa/pmqa.page.ts'
import {loadPmqaYearAndPrevious} from '#modules/duties/pmqa/pmqa.store.ts'
import {createSeededTestDeps, exampleProvince} from '../../../support/example.ts'
import {readGeneratedReportLines} from '../../../support/services/live.ts'

test('the example province has published all of last year’s items, and its audit results name no agency', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const province = (await findRootUnitId(deps.db)) ?? ''
  t.deepEqual(await loadOpennessComplianceFacts(deps.db, province, 2569), {
    disclosureClosesOn: '2026-04-30',
    disclosureItemsUnpublished: 0,
    giftReportPublishedOn: '2026-04-20',
  })
  const rows = await deps.db.selectFrom('disclosure').select('pages').where('url', 'is', null).execute()
  const produced = rows.flatMap(({pages}) => JSON.parse(pages))
  for (const page of ['development-plan', 'corruption-risks']) t.true(produced.includes(page), page)
  const results = String(await readGeneratedReportLines({deps, province}, 'audit-results', 2569))
  t.regex(results, /ข้อตรวจพบที่แจ้งหน่วยรับตรวจระหว่างปี \| [1-9]/)
  t.notRegex(results, /สำนักงาน|ที่ทำการ/)
})

test('the example province’s performance agreement has last year’s PMQA score, and accepts this year’s only in the last quarter', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const [now, last] = await loadPmqaYearAndPrevious(deps.db, (await findRootUnitId(deps.db)) ?? '', 2570)
  if (!now || !last) return t.fail('two years')
  t.like(await listPmqaIndicators(deps, last, translator('th')), {
    chosen: {hundredths: last.own?.overall},
    notYet: null,
  })
  t.regex(String((await listPmqaIndicators(deps, now, translator('th'))).notYet), /30 มิ\.ย\. 2570/)
})
