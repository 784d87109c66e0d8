import {type Deps, transact} from '#core'
import {acceptedFiles} from '#lib/file-kinds'
import {uploadsOf} from '#services/files'
import {type Ctx, callerOf, type FormState, formPage, formRoute, type Routes, show, translatorFor} from '#web'
import {complaintsPath, docketPath} from '../docket/docket.ts'
import {fieldOf} from '../step/step-form.ts'
import {fileGrievance, grievanceForm} from './grievance.actions.ts'
import {newGrievancePath} from './grievance.ts'

export function grievanceRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: newGrievancePath,
    show: (ctx, formState) => showForm(ctx, deps, formState),
    async submit(ctx) {
      const location = await transact(deps, callerOf(ctx), async (tx) => {
        const {id, isFree} = await fileGrievance(tx, deps, ctx.state.body, uploadsOf(ctx.state.uploads))
        return isFree ? docketPath(id) : '/'
      })
      return {location, flash: {key: location === '/' ? 'grievance.passedOn' : 'grievance.filed'}, created: true}
    },
  })
}

async function showForm(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const t = translatorFor(ctx)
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
    above: [{label: t('docket.complaints'), href: complaintsPath}],
    lead: t('grievance.lead'),
    verb: t('grievance.file'),
    action: newGrievancePath,
    back: complaintsPath,
  }
  show(
    ctx,
    deps,
    'form',
    formPage(place, fields, formState, t, {receivedOn: asks.receivedOn.first ?? ''}),
    formState.status,
  )
}
