import {acceptedFiles, uploadsOf} from '../../platform/files/index.ts'
import type {Ctx} from '../../platform/http/context.ts'
import {formPage} from '../../platform/http/form-page.ts'
import {callerOf, formRoute, type Given} from '../../platform/http/form-route.ts'
import {show, wordsFor} from '../../platform/http/page.ts'
import type {Parts, Routes} from '../../platform/slice.ts'
import {inWork} from '../../platform/work.ts'
import {complaintsAddress, docketAddress} from '../docket/docket.ts'
import {fieldOf} from '../step/step-form.ts'
import {fileGrievance, grievanceForm} from './grievance.actions.ts'
import {newGrievanceAddress} from './grievance.ts'

export function grievanceRoutes(router: Routes, parts: Parts): void {
  formRoute(router, {
    path: newGrievanceAddress,
    show: (ctx, given) => showForm(ctx, parts, given),
    async submit(ctx) {
      const location = await inWork(parts, callerOf(ctx), async (work) => {
        const {id, isFree} = await fileGrievance(work, parts, ctx.state.body, uploadsOf(ctx.state.uploads))
        return isFree ? docketAddress(id) : '/'
      })
      return {location, said: {key: location === '/' ? 'grievance.passedOn' : 'grievance.filed'}, created: true}
    },
  })
}

async function showForm(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const t = wordsFor(ctx)
  const {asks} = await grievanceForm({db: parts.db, ability: ctx.state.caller.ability, today: parts.clock.today()})
  const fields = [
    ...Object.entries(asks).map(([name, each]) => fieldOf(name, `grievance.field.${name}`, each, t)),
    {
      name: 'files',
      kind: 'file',
      label: 'grievance.field.files',
      multiple: true,
      accept: acceptedFiles(),
      optional: true,
    } as const,
  ]
  const place = {
    title: t('grievance.new'),
    above: [{label: t('docket.complaints'), href: complaintsAddress}],
    lead: t('grievance.lead'),
    verb: t('grievance.file'),
    action: newGrievanceAddress,
    back: complaintsAddress,
  }
  show(ctx, parts, 'form', formPage(place, fields, given, t, {receivedOn: asks.receivedOn.first ?? ''}), given.status)
}
