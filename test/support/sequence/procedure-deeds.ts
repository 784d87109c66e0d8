// What people may try with the programme of an engagement.
import * as procedures from '#modules/audit/programme/procedure.actions.ts'
import * as programmes from '#modules/audit/programme/programme-review.actions.ts'
import {checklist, fingerprint} from '#modules/audit/programme/programme-review.ts'
import {type Deed, official, one, words} from './deed.ts'

export const procedure = (much: number, officialId: string) => ({
  subject: `การจัดซื้อ ${much % 3}`,
  purpose: words,
  what: words,
  population: null,
  sample: null,
  officialId,
  dueOn: null,
})

export const procedureDeeds = {
  procedure:
    (scene, {much}) =>
    (work) =>
      procedures.addProcedure(work, scene.id, {...procedure(much, official(scene, much)), version: 0}),
  'procedure changed':
    (scene, {pick, much}) =>
    (work) => {
      const row = one(scene.procedures, pick)
      return procedures.changeProcedure(work, scene.id, row.id, {
        ...procedure(much, official(scene, much)),
        version: row.version,
      })
    },
  'procedure moved':
    ({id, procedures: all}, {pick}) =>
    (work) =>
      procedures.moveProcedure(work, id, one(all, pick).id, {to: 'up'}),
  'procedure removed':
    ({id, procedures: all}, {pick}) =>
    (work) =>
      procedures.removeProcedure(work, id, one(all, pick).id),
  'procedure left':
    ({id, procedures: all}, {pick}) =>
    (work) =>
      procedures.leaveUndone(work, id, one(all, pick).id, {reason: words, version: one(all, pick).version}),
  'programme signed':
    ({id}) =>
    (work) =>
      programmes.submitProgramme(work, id),
  'programme reviewed':
    ({id, file}) =>
    (work) =>
      programmes.reviewProgramme(work, id, {note: null, checks: [...checklist], content: fingerprint(file)}),
  'programme in effect':
    ({id}) =>
    (work) =>
      programmes.effectProgramme(work, id),
} satisfies Record<string, Deed>
