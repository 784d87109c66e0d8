import test from 'ava'
import {setUpAuditInFieldwork} from '../../support/modules/audit/findings.ts'
import {buildSearchUrl, runSearchIndexJob, searchResultUrls} from '../../support/services/search.ts'

test('a finding is found by substrings in any typing variant, both before and after the nightly indexing', async (t) => {
  const {deps, auditor, add} = await setUpAuditInFieldwork(t)
  const address = await add({title: 'น้ำมันเชื้อเพลิงของแขวงขาดบัญชี 120 ลิตร', cause: 'ไม่บันทึกใน GFMIS ครบ 100%'})
  await add()
  const ways = [
    'เชื้อเพ',
    'ลิตร ขาดบัญ',
    '๑๒๐',
    'เเขวง',
    'น\u0e4d\u0e49ามัน',
    'เช\u0e49\u0e37อ\u200bเพลิง',
    'gfmis',
    'บัญชี120',
    '0%',
    'ลิ',
  ]
  for (const _ of ['loose', 'shelved']) {
    for (const q of ways) t.deepEqual(await searchResultUrls(auditor.client, q, {kind: 'findings'}), [address], q)
    for (const q of ['เชื้อเพ ถนน', '1_0', '%%', 'ลิตรสำนัก', "' or 1=1", 'ลิ\0ถนน', '😀😀'])
      t.deepEqual(await searchResultUrls(auditor.client, q, {kind: 'findings'}), [], q)
    await runSearchIndexJob(deps)
  }
  const [hit] = (await auditor.client.getJson(buildSearchUrl('gfmis'))).json().groups[0].items
  t.is(hit.excerpt, 'ไม่บันทึกใน GFMIS ครบ 100%')
})
