import type {Deps} from '#core'
import {field, type Routes, translatorFor} from '#web'
import {anyTicked} from '#web/fields'
import type {AuditableRow} from './auditable.store.ts'
import {universePath} from './auditable.ts'
import {tieAudits} from './track-record.actions.ts'
import {whenOf} from './track-record.page.ts'
import {auditsAt, readTrackRecords, tiesOf} from './track-record.store.ts'
import {auditableForms} from './universe-forms.ts'

export function trackRecordRoutes(router: Routes, deps: Deps): void {
  const {db} = deps
  const tiedTo = async (thing: AuditableRow) => (await tiesOf(db, thing)).map(({engagementId}) => engagementId)
  async function offeredFor(thing: AuditableRow) {
    const tied = await tiedTo(thing)
    const counted = (await readTrackRecords(db, thing.unitId))(thing).audits.map(({id}) => id)
    return (await auditsAt(db, thing, tied)).filter(({id}) => tied.includes(id) || !counted.includes(id))
  }
  auditableForms(router, deps)('track.tie', {
    path: `${universePath}/:id/audits`,
    fields: {
      engagements: field.custom({kind: 'checkboxes', label: 'track.tie.engagements', optional: true}, anyTicked()),
      was: field.hidden(anyTicked()),
    },
    async widgets(thing, t) {
      const offered = await offeredFor(thing)
      return {
        engagements: {options: offered.map((audit) => ({value: audit.id, label: audit.title, help: whenOf(audit, t)}))},
      }
    },
    async values(thing) {
      const tied = await tiedTo(thing)
      return {engagements: tied, was: tied}
    },
    lead: ({name}) => ({name}),
    async model(thing, {form, page}, ctx) {
      const isEmpty = form.fields.engagements?.options.length === 0
      return {...(await page()), ...(isEmpty && {lead: translatorFor(ctx)('track.tie.none', {name: thing.name})})}
    },
    run: (tx, {id}, input) => tieAudits(tx, id, input),
    flash: 'audit.said.edited',
  })
}
