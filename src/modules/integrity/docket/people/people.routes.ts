import {assertUnchanged, type Deps} from '#core'
import type {Ctx, Fields, Routes} from '#web'
import {consequences} from '../../correction/consequences.ts'
import {memberAdmission} from '../../resolution/admission.ts'
import {fieldsOf, firstOf, readAsks} from '../../step/step-form.ts'
import {stepContext} from '../../step/step-write.ts'
import {docketForms, staysOpen, unlessShutOut} from '../docket-form.ts'
import {lockDocketFor, openDocket} from '../lock.ts'
import {alertNewBars} from '../oversight.ts'
import {accusation, outsider, ownAdmission, removal} from './accused.actions.ts'
import {barring, lifting, recusal} from './bar.actions.ts'
import {correction, reinstatement} from './correction.actions.ts'
import {admission, assignment, ending, reader} from './duty.actions.ts'
import {entryWithdrawal, rewording} from './entry.actions.ts'
import {formPath, refuseAll} from './people.ts'

const ofAccused = [accusation, outsider, removal, ownAdmission, correction, rewording, entryWithdrawal, reinstatement]

export function peopleRoutes(router: Routes, deps: Deps): void {
  const form = docketForms(router, deps, 'dockets')
  const fields: Fields = {}
  for (const each of [...ofAccused, assignment, reader, ending, admission, barring, recusal, lifting, memberAdmission])
    form(each.name, {
      path: formPath(each, ':id'),
      async load(ctx: Ctx) {
        const opened = await openDocket(ctx, deps, each.by)
        const {ability} = ctx.state.caller
        return {...opened, who: null, today: deps.clock.today(), deps, db: deps.db, ability, row: ctx.params.row ?? ''}
      },
      fields,
      adapt: async (at) => fieldsOf(await each.asks(at), `dockets.${each.name}`),
      values: async (at) => firstOf(await each.asks(at)),
      version: ({docket}) => each.versioned && docket.version,
      ...(each.isCorrection && {follows: consequences(deps)}),
      lead: (at) => ({name: each.about?.(at) ?? ''}),
      page: (_, t) => ({verb: t(`dockets.${each.name}.title`)}),
      async run(tx, {docket: {id}, row}, _, {version, ctx}) {
        const at = {...stepContext(tx, deps, await lockDocketFor(tx, id, each.by)), row}
        each.about?.(at)
        if (each.versioned) assertUnchanged(at.docket, version)
        const {answers, problems} = await readAsks(await each.asks(at), ctx.state.body)
        refuseAll([...problems, ...((await each.problems?.(at, answers)) ?? [])])
        await each.act(tx, at, answers)
        await alertNewBars(tx, at, {byHand: each === barring})
        return staysOpen(tx, id)
      },
      ...unlessShutOut(() => `dockets.${each.name}.said`),
      // A reviewer loses access after reinstating a docket, without being barred, so the usual message about lost
      // access is replaced.
      ...(each === reinstatement && {flash: 'dockets.reinstatement.said'}),
    })
}
