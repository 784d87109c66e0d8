import test from 'ava'
import {asUntypedDatabase, translator} from '#core'
import {newId} from '#lib'
import {dataCopyExclusionReasons} from '#modules/privacy/activity/activity.tables.ts'
import {listPersonalDataExportTables} from '#modules/privacy/copy/copy.store.ts'
import {buildPersonalDataCopy} from '#modules/privacy/copy/copy.ts'
import {loadActorByUsername} from '#services/accounts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'

test('personal data copies of the example’s officials use Thai labels, and omit unreleased appraisals and secret orders', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const {db} = deps
  const actor = await loadActorByUsername(deps, 'official')
  const ability = await deps.abilityOf(actor)
  const member = await db
    .selectFrom('engagementMember')
    .select(['engagementId', 'officialId'])
    .executeTakeFirstOrThrow()
  const declared = {kind: 'declared', what: 'เคยร่วมงานกับหัวหน้าหน่วยรับตรวจ', declaredOn: '2027-01-04'} as const
  const disclosed = {disclosedOn: '2027-01-05', disclosureLetter: 'มห 1', safeguard: 'ให้ผู้อื่นสอบทาน'}
  const ended = {endedOn: '2027-01-06', endReason: 'ย้ายแล้ว'}
  const recorded = {id: newId(), recordedAt: deps.clock.now(), recordedByName: 'เขา', version: 1}
  await db
    .insertInto('impairment')
    .values({...member, ...declared, ...disclosed, ...ended, ...recorded})
    .execute()
  const {agencyId} = await db.selectFrom('engagement').select('agencyId').executeTakeFirstOrThrow()
  const kin = {officialId: member.officialId, relation: 'in-law', name: 'นายญาติ สนิท', agencyId, post: 'นักบัญชี'}
  await db
    .insertInto('auditorKin')
    .values({...kin, ...recorded})
    .execute()
  const ids = new Set<string>()
  for (const {table} of (await listPersonalDataExportTables(db)).filter(({columns}) =>
    columns.includes('officialId'),
  )) {
    const some = asUntypedDatabase(db)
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
    return (await buildPersonalDataCopy(deps, caller, {officialId, applicant: 'เขา', unitId, back: '/'})).model.blocks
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
    (await listPersonalDataExportTables(db)).filter(({table}) => /import/i.test(table)),
    [],
    'an uploaded table may tell of anybody',
  )

  for (const table of ['decorationProposal', 'difference', 'impairment', 'auditorKin'])
    t.true(headings.has(translator('th')(`held.table.${table}`)), table)
  const [last = ''] = ids
  t.is(
    (await rowsOf(last)).filter(({text}) => /^\(\d+\) [ก-๙]/.test(text ?? '')).length,
    dataCopyExclusionReasons.length,
  )

  const appraised = 'ตัวชี้วัดและสมรรถนะที่ประเมิน'
  const ordered = 'คำสั่งที่เกี่ยวกับตน'
  const has = async (heading: string) =>
    (await rowsOf(headings.get(heading) ?? '')).some((block) => block.heading === heading)
  t.deepEqual([await has(appraised), await has(ordered)], [true, true])
  const items = (await rowsOf(headings.get(appraised) ?? '')).find(({heading}) => heading === appraised)
  for (const row of items?.table?.rows ?? []) t.regex(row.join(' '), /รอบการประเมิน: .*รอบที่ \d/)
  await db.updateTable('appraisal').set({state: 'reviewed'}).execute()
  await db.updateTable('personnelOrder').set({secret: 1}).execute()
  t.deepEqual([await has(appraised), await has(ordered)], [false, false])
})
