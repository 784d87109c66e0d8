// The operations that random sequences may try on an engagement's work programme.
import * as procedures from '#modules/audit/fieldwork/programme/procedure.actions.ts'
import * as programmes from '#modules/audit/fieldwork/programme/programme-review.actions.ts'
import {checklist, fingerprint} from '#modules/audit/fieldwork/programme/programme-review.ts'
import {type Deed, official, one, text} from './deed.ts'

export const procedure = (much: number, officialId: string) => ({
  subject: `การจัดซื้อ ${much % 3}`,
  purpose: text,
  what: text,
  population: null,
  sample: null,
  officialId,
  dueOn: null,
})

export const procedureDeeds = {
  procedure:
    (scene, {much}) =>
    (tx) =>
      procedures.addProcedure(tx, scene.id, {...procedure(much, official(scene, much)), version: 0}),
  'procedure changed':
    (scene, {pick, much}) =>
    (tx) => {
      const row = one(scene.procedures, pick)
      return procedures.changeProcedure(tx, scene.id, row.id, {
        ...procedure(much, official(scene, much)),
        version: row.version,
      })
    },
  'procedure moved':
    ({id, procedures: all}, {pick}) =>
    (tx) =>
      procedures.moveProcedure(tx, id, one(all, pick).id, {to: 'up'}),
  'procedure removed':
    ({id, procedures: all}, {pick}) =>
    (tx, deps) =>
      procedures.procedureWithdrawal.run(tx, deps, {id: one(all, pick).id, parentId: id, version: null}, {}),
  'procedure left':
    ({id, procedures: all}, {pick}) =>
    (tx) =>
      procedures.leaveUndone(tx, id, one(all, pick).id, {reason: text, version: one(all, pick).version}),
  'programme signed':
    ({id}) =>
    (tx) =>
      programmes.submitProgramme(tx, id),
  'programme reviewed':
    ({id, file}) =>
    (tx) =>
      programmes.reviewProgramme(tx, id, {note: null, checks: [...checklist], content: fingerprint(file)}),
  'programme in effect':
    ({id}) =>
    (tx) =>
      programmes.effectProgramme(tx, id),
} satisfies Record<string, Deed>
