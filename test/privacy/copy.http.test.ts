import test from 'ava'
import {actorNamed} from '../../src/platform/identity/index.ts'
import {anyTable} from '../../src/platform/with-events.ts'
import {copiedTables} from '../../src/privacy/copy/copy.store.ts'
import {copyOf} from '../../src/privacy/copy/copy.ts'
import {exampleProvince, seeded} from '../support/example.ts'

test('the copies of the example’s officials are in Thai words, and hold no appraisal or order that they were not told', async (t) => {
  const parts = await seeded(t, exampleProvince)
  const {db} = parts
  const actor = await actorNamed(parts, 'official')
  const ability = await parts.abilityOf(actor)
  const ids = new Set<string>()
  for (const {table} of (await copiedTables(db)).filter(({columns}) => columns.includes('officialId'))) {
    const some = anyTable(db)
      .selectFrom(table as 'any')
      .select('officialId')
      .distinct()
      .orderBy('officialId')
      .limit(4)
    for (const {officialId} of await some.execute()) if (officialId) ids.add(String(officialId))
  }
  const {unitId} = await db.selectFrom('dataRequest').select('unitId').executeTakeFirstOrThrow()
  const rowsOf = async (officialId: string) => {
    const caller = {actor: {...actor, officialId}, ability, address: null, requestId: null}
    return (await copyOf(parts, caller, {officialId, applicant: 'เขา', unitId, back: '/'})).model.blocks
  }
  const codes = new Set<string>()
  const headings = new Map<string | null, string>()
  for (const id of ids)
    for (const {heading, table} of await rowsOf(id)) {
      headings.set(heading, id)
      const facts = (table?.rows ?? []).flatMap(([label, value = '']) =>
        /^\d+$/.test(label ?? '') ? value.split(' · ') : `${label}: ${value}`,
      )
      for (const fact of facts)
        if (/^[a-z]|: [a-z][\w-]*(\.[\w-]+)*$|[[{]"/.test(fact) && !fact.startsWith('ชื่อผู้ใช้'))
          codes.add(`${heading} ${fact}`)
    }
  t.deepEqual([...codes], [])
  t.deepEqual(
    (await copiedTables(db)).filter(({table}) => /import/i.test(table)),
    [],
    'an uploaded table may tell of anybody',
  )

  const [appraised, ordered] = ['ตัวชี้วัดและสมรรถนะที่ประเมิน', 'คำสั่งที่เกี่ยวกับตน']
  const has = async (heading: string) =>
    (await rowsOf(headings.get(heading) ?? '')).some((block) => block.heading === heading)
  t.deepEqual([await has(appraised), await has(ordered)], [true, true])
  const items = (await rowsOf(headings.get(appraised) ?? '')).find(({heading}) => heading === appraised)
  for (const row of items?.table?.rows ?? []) t.regex(row.join(' '), /รอบการประเมิน: .*รอบที่ \d/)
  await db.updateTable('appraisal').set({state: 'reviewed'}).execute()
  await db.updateTable('personnelOrder').set({secret: 1}).execute()
  t.deepEqual([await has(appraised), await has(ordered)], [false, false])
})
