import {type AnyDatabase, addColumn, day, word} from './columns.ts'

/** The items of the shipped lists that a record finishes: kind, title, and the name of the record. */
const items = [
  ['ethics', 'กำหนดหน่วยงานรับผิดชอบด้านจริยธรรม', 'ethics-responsible'],
  ['ethics', 'ประกาศนโยบาย No Gift Policy', 'gift-policy'],
  ['ethics', 'จัดกิจกรรมและฝึกอบรมด้านจริยธรรม รวมถึงกิจกรรมประเทศไทยใสสะอาด', 'ethics-activities'],
  ['ethics', 'จัดทำและส่งรายงานประจำปีด้านจริยธรรม', 'ethics-report'],
  ['control', 'แผนบริหารจัดการความเสี่ยง', 'risk-plan'],
  ['control', 'การประเมินความเสี่ยงการทุจริต', 'corruption-risks'],
  ['control', 'รายงานผลการบริหารจัดการความเสี่ยง', 'risk-report'],
  ['control', 'รายงานการประเมินผลการควบคุมภายใน', 'control-report'],
  ['development', 'จัดทำแผนพัฒนาบุคลากรประจำปี', 'development-plan'],
]

/** The hashes of those lists without and with `doneBy`. A year that has the one now has the other. */
const hashes = [
  [
    '2336a848e6f20e12dad168a345e445db5e10a52a9519f55599f5a4a6cded1e67',
    '1246f858f33757640df7e9aac732ebcbb20b0ae5ee1334523fdb24d5948958eb',
  ],
  [
    '4f0d33c4abb5daced3242a073186f56cbc47b2eca74cb6a8f683535df15a3b11',
    '37815670986a5ed8ec2e82d6e2c24c1eb2182b0f7115a433bff38ae4282786d2',
  ],
  [
    '470fef2c982fd532375f8a40dc16f951f380505a4fe22189b8b4ae8fca35bf6d',
    'e1990600d5a02cc8db3beb6bbcec0ed700591ee176fe82c6549a6a603ea61149',
  ],
]

/** Items of a duty that are finished by a record elsewhere in the program. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'duty_item', 'done_by', word({nullable: true}))
  await addColumn(db, 'duty_item', 'record_on', day({nullable: true}))
  if (!(await db.selectFrom('duty').select('id').limit(1).executeTakeFirst())) return
  for (const [kind, title, record] of items)
    await db
      .updateTable('duty_item')
      .set({done_by: record})
      .where((where) => where.and({kind, title, listed: 1}))
      .execute()
  for (const [before, after] of hashes)
    await db.updateTable('duty').set({list_hash: after}).where('list_hash', '=', before).execute()
  const slot = 'duties.follow-records'
  const now = new Date().toISOString()
  await db.deleteFrom('job').where('slot', '=', slot).execute()
  await db
    .insertInto('job')
    .values({
      id: '01MAMB00000000000000001060',
      kind: slot,
      state: 'waiting',
      payload: '{}',
      progress: 0,
      slot,
      created_at: now,
      run_at: now,
      attempts: 0,
    })
    .execute()
}
