import {CamelCasePlugin} from 'kysely'
import {
  type AnyDatabase,
  addColumn,
  createTable,
  day,
  flag,
  hash,
  id,
  instant,
  json,
  name,
  text,
  word,
} from './columns.ts'

/** Who a signer on paper is, and entries that wait until a second person has compared their scan. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'paper_record', 'signer_id', id({nullable: true}))
  await addColumn(db, 'paper_record', 'signer_office', word({nullable: true}))
  await addColumn(db, 'paper_record', 'unverified', flag({nullable: true}))
  await addColumn(db, 'paper_record', 'compared_by_name', name({nullable: true}))
  await createTable(
    db,
    'paper_comparison',
    {
      id: id({primary: true}),
      act: name(),
      label: name(),
      subject: word(),
      subject_id: id(),
      unit_id: id({nullable: true}),
      href: name(),
      secret: flag(),
      digest: hash(),
      signer: name({nullable: true}),
      done_on: day(),
      excluded: json(),
      recorded_by: id(),
      recorded_by_name: name(),
      recorded_on: day(),
      recorded_at: instant(),
      state: word(),
      closed_on: day({nullable: true}),
      closed_by_name: name({nullable: true}),
      reason: text({nullable: true}),
    },
    {index: {paper_comparison_state: ['state'], paper_comparison_of: ['subject_id']}},
  )
  await listSignatures(db.withPlugin(new CamelCasePlugin()))
}

const bangkokDay = (at: string) => new Date(Date.parse(at) + 7 * 3_600_000).toISOString().slice(0, 10)

/** Signatures on a route were listed without their signer, once for each form, and only if they were typed late. */
async function listSignatures(db: AnyDatabase) {
  const steps = await db
    .selectFrom('decisionStep as step')
    .innerJoin('decision', 'decision.id', 'step.decisionId')
    .selectAll('step')
    .select('decision.subjectId')
    .where('step.onPaper', '=', 1)
    .where('step.state', '=', 'done')
    .orderBy('step.place', 'desc')
    .execute()
  for (const step of steps) {
    const {id: partId, decisionId, unitId, signedOn: doneOn, signedByName: signer, recordedAt, recordedByName} = step
    const listed = await db
      .selectFrom('paperRecord')
      .selectAll()
      .where('subjectId', 'in', [decisionId, step.subjectId])
      .where('doneOn', '=', doneOn)
      .execute()
    if (listed.some((entry) => entry.partId === partId || (entry.fromPaper && entry.signer === signer))) continue
    const signature = {partId, signer, signerId: step.signedBy, signerOffice: step.office}
    const late = listed.find((entry) => entry.act === 'request-signed' && entry.signer === null)
    const entry = {id: partId, act: 'request-signed', subject: 'Decision', subjectId: decisionId, unitId, doneOn}
    const typed = {
      fromPaper: 0,
      scans: '[]',
      recordedOn: bangkokDay(recordedAt),
      recordedAt,
      recordedByName,
      version: 1,
    }
    if (late) await db.updateTable('paperRecord').set(signature).where('id', '=', late.id).execute()
    else
      await db
        .insertInto('paperRecord')
        .values({...entry, ...signature, ...typed})
        .execute()
  }
}
