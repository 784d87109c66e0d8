import {type Deps, transact} from '#core'
import {acceptedFiles} from '#lib/file-kinds'
import {uploadsOf} from '#services/files'
import {type Ctx, callerOf, formPage, formRoute, type Given, type Routes, show, wordsFor} from '#web'
import {complaintsAddress, docketAddress} from '../docket/docket.ts'
import {fieldOf} from '../step/step-form.ts'
import {fileGrievance, grievanceForm} from './grievance.actions.ts'
import {newGrievanceAddress} from './grievance.ts'

export function grievanceRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: newGrievanceAddress,
    show: (ctx, given) => showForm(ctx, deps, given),
    async submit(ctx) {
      const location = await transact(deps, callerOf(ctx), async (tx) => {
        const {id, isFree} = await fileGrievance(tx, deps, ctx.state.body, uploadsOf(ctx.state.uploads))
        return isFree ? docketAddress(id) : '/'
      })
      return {location, said: {key: location === '/' ? 'grievance.passedOn' : 'grievance.filed'}, created: true}
    },
  })
}

async function showForm(ctx: Ctx, deps: Deps, given: Given): Promise<void> {
  const t = wordsFor(ctx)
  const {asks} = await grievanceForm({db: deps.db, ability: ctx.state.caller.ability, today: deps.clock.today()})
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
  show(ctx, deps, 'form', formPage(place, fields, given, t, {receivedOn: asks.receivedOn.first ?? ''}), given.status)
}
