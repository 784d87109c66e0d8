// Records every type of step in a disciplinary case, corrects the step through its form, and withdraws it. Steps that
// need a signature are entered as already signed on paper.

import test from 'ava'
import type {DocketStepName} from '#modules/integrity/docket/details.ts'
import {docketStepKinds, findDocketStepKind} from '#modules/integrity/kinds.ts'
import {
  docketCorrectionReason,
  postDocketCorrection,
  readPrefilledFields,
} from '../../../support/modules/integrity/docket-corrections.ts'
import {setUpDisciplinaryInquiryOffice} from '../../../support/modules/integrity/inquiries.ts'
import {caseStepScenarios, resolveWildcardAnswers} from '../../../support/modules/integrity/step-stories.ts'
import {signedScanUpload, testSignerName} from '../../../support/services/moving-in/case.ts'

const otherWay: Partial<Record<DocketStepName, string>> = {
  'taken-over': 'Its days are corrected with the receipt of the docket.',
  'committee-answered': 'Nobody types it; it follows when the secretary corrects the resolution.',
  joined: 'It is withdrawn, and the docket joined to the right one.',
  revoked: 'What a signed paper has revoked is issued or recorded again.',
}

test('every type of step is covered by a scenario or listed as having another means of correction', (t) => {
  const covered = new Set([
    ...Object.values(caseStepScenarios)
      .flat()
      .map(([kind]) => kind),
    ...Object.keys(otherWay),
  ])
  t.deepEqual([...covered].sort(), docketStepKinds.map(({kind}) => kind).sort())
})

for (const [name, story] of Object.entries(caseStepScenarios))
  test(`each step of the scenario '${name}' can be corrected and withdrawn, even after later steps`, async (t) => {
    const {docket, officer, colleague, deps, accused, chair} = await setUpDisciplinaryInquiryOffice(t)
    await colleague('สำรอง มาแทน')
    const isGrievance = name.startsWith('grievance')
    const {address, page, put} = await (isGrievance ? docket({kind: 'grievance'}, []) : docket())
    if (isGrievance) await put('grievance-filed', {causeKnownOn: '2026-09-20'}, '2026-10-01')
    const stored = () =>
      deps.db
        .selectFrom('docketStep')
        .select(['id', 'kind', 'onDay', 'letter', 'words', 'details', 'said', 'paper'])
        .where('state', '=', 'done')
        .where('kind', '<>', 'grievance-filed')
        .orderBy('place')
        .execute()
    const standing = async () => ({
      state: (await page()).state,
      accused: (await page()).accused,
      file: await deps.db
        .selectFrom('official')
        .select(['status', 'salary', 'positionNumber'])
        .where('id', '=', accused.officialId)
        .execute(),
      numbers: await deps.db.selectFrom('registerOutside').select('number').execute(),
      notes: await deps.db.selectFrom('officialEntry').select('id').where('supersededAt', 'is', null).execute(),
      chair: (await chair.get(address)).status,
    })
    const atFirst = await standing()
    async function sendAgain({id, kind}: {id: string; kind: string}) {
      const answer = await postDocketCorrection(officer, `${address}/steps/${id}/correction`)
      t.is(answer.status, 200, `${kind}: ${answer.text.slice(0, 400)}`)
    }

    for (const [at, [kind, own = {}]] of story.entries()) {
      const path = `${address}/steps/new/${kind}?paper=1`
      const shared = {
        onDay: `${Math.ceil((at + 1) / 2)}/11/2569`,
        letter: `${at + 1}/2569`,
        words: 'ตามเอกสาร',
        ...(findDocketStepKind(kind)?.signed && {signer: testSignerName}),
      }
      const file = {...signedScanUpload, field: findDocketStepKind(kind)?.signed ? 'scans' : 'files'}
      const answer = await officer.upload(
        path,
        {
          ...(await readPrefilledFields(officer, path)),
          ...shared,
          ...(await resolveWildcardAnswers(officer, path, own)),
        },
        file,
      )
      t.is(answer.status, 303, kind)
      // If the step just recorded is an order that changed the personnel file, test correcting it now. It can no
      // longer be corrected once a later order depends on it.
      for (const step of (await stored()).slice(-1)) if (step.details.includes('"effect"')) await sendAgain(step)
    }

    const before = await stored()
    const correctable = before.filter(({details}) => !details.includes('"effect"'))
    for (const step of correctable) await sendAgain(step)
    t.deepEqual(await stored(), before)

    for (let [first] = before; first; [first] = await stored()) {
      const answer = await officer.postJson(`${address}/steps/${first.id}/withdrawal`, {
        reason: docketCorrectionReason,
      })
      t.is(answer.status, 200, `${first.kind}: ${answer.text.slice(0, 400)}`)
    }
    t.deepEqual(await standing(), atFirst)
  })
