// The operations that random sequences may try on an engagement's work programme.
import * as procedures from '#modules/audit/fieldwork/programme/procedure.actions.ts'
import * as programmes from '#modules/audit/fieldwork/programme/programme-review.actions.ts'
import {programmeFingerprint, programmeSelfCheckItems} from '#modules/audit/fieldwork/programme/programme-review.ts'
import {fillerText, pickOfficialId, pickRow, type SequenceOperation} from './operation.ts'

export const buildTestAuditProcedureInput = (much: number, officialId: string) => ({
  subject: `การจัดซื้อ ${much % 3}`,
  purpose: fillerText,
  what: fillerText,
  population: null,
  sample: null,
  officialId,
  dueOn: null,
})

export const procedureOperations = {
  procedure:
    (scene, {much}) =>
    (tx) =>
      procedures.addProcedure(tx, scene.id, {
        ...buildTestAuditProcedureInput(much, pickOfficialId(scene, much)),
        version: 0,
      }),
  'procedure changed':
    (scene, {pick, much}) =>
    (tx) => {
      const row = pickRow(scene.procedures, pick)
      return procedures.changeProcedure(tx, scene.id, row.id, {
        ...buildTestAuditProcedureInput(much, pickOfficialId(scene, much)),
        version: row.version,
      })
    },
  'procedure moved':
    ({id, procedures: all}, {pick}) =>
    (tx) =>
      procedures.moveProcedure(tx, id, pickRow(all, pick).id, {to: 'up'}),
  'procedure removed':
    ({id, procedures: all}, {pick}) =>
    (tx, deps) =>
      procedures.procedureWithdrawal.run(tx, deps, {id: pickRow(all, pick).id, parentId: id, version: null}, {}),
  'procedure left':
    ({id, procedures: all}, {pick}) =>
    (tx) =>
      procedures.setProcedureNotPerformed(tx, id, pickRow(all, pick).id, {
        reason: fillerText,
        version: pickRow(all, pick).version,
      }),
  'programme signed':
    ({id}) =>
    (tx) =>
      programmes.submitProgramme(tx, id),
  'programme reviewed':
    ({id, file}) =>
    (tx) =>
      programmes.reviewProgramme(tx, id, {
        note: null,
        checks: [...programmeSelfCheckItems],
        content: programmeFingerprint(file),
      }),
  'programme in effect':
    ({id}) =>
    (tx) =>
      programmes.activateProgramme(tx, id),
} satisfies Record<string, SequenceOperation>
