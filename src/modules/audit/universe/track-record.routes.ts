import {can, type Deps} from '#core'
import {forbidden} from '#lib'
import {type Ctx, changing, type FormState, formRoute, type Routes, show, translatorFor} from '#web'
import {auditableOf} from './auditable.routes.ts'
import {auditablePath, universePath} from './auditable.ts'
import {tieAudits} from './track-record.actions.ts'
import {tieForm} from './track-record.page.ts'
import {auditsAt, readTrackRecords, tiesOf} from './track-record.store.ts'

const change = changing(auditableOf, auditablePath)

export function trackRecordRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: `${universePath}/:id/audits`,
    show: (ctx, formState) => showTies(ctx, deps, formState),
    submit: (ctx) => {
      const {engagements = [], was = []} = ctx.state.body
      const input = {engagements: [engagements].flat(), was: [was].flat()}
      return change(ctx, deps, 'audit.said.edited', (tx, id) => tieAudits(tx, id, input))
    },
  })
}

async function showTies(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {db} = deps
  const thing = await auditableOf(ctx, deps)
  if (!can(ctx.state.caller.ability, 'draft', 'Auditable', thing)) throw forbidden()
  const tied = (await tiesOf(db, thing)).map(({engagementId}) => engagementId)
  const counted = (await readTrackRecords(db, thing.unitId))(thing).audits.map(({id}) => id)
  const offered = (await auditsAt(db, thing, tied)).filter(({id}) => tied.includes(id) || !counted.includes(id))
  show(ctx, deps, 'form', tieForm({thing, offered, tied}, formState, translatorFor(ctx)), formState.status)
}
