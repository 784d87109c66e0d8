import type {Deps} from '#core'
import {notFound} from '#lib'
import type {Ctx, Routes} from '#web'
import {correctionReason} from '#web'
import {dayWithin} from '../counter/step.ts'
import {below, leadAbout, matterForms, slipPage} from '../desk/matter-form.ts'
import {linksOf} from '../link/link.store.ts'
import {isLive} from '../link/link.ts'
import {matterConsequences} from '../matter/consequences.ts'
import {notesOf} from '../matter/matter.store.ts'
import {isWithdrawableNote, matterPath, noteWithdrawalPath} from '../matter/matter.ts'
import {openMatter} from '../matter/opened.ts'
import {withdrawMatter} from './closing.actions.ts'
import {correctTelling, withdrawNote} from './slip.actions.ts'
import {correctionFields} from './telling.fields.ts'
import {tellingsOf, withCopies} from './telling.store.ts'
import {correctionPath} from './telling.ts'

export function slipRoutes(router: Routes, deps: Deps): void {
  const form = matterForms(router, deps, 'matter')
  form('mistake', {
    path: below(':id', 'mistake'),
    load: (ctx) => openMatter(ctx, deps, 'settle'),
    fields: {reason: correctionReason},
    version: ({version}) => version,
    page: (matter, t) => ({...leadAbout('mistake')(matter, t), grave: true}),
    follows: async (db, {id}, t) => [
      {label: t('centreSlip.openLetters'), value: String((await linksOf(db, id)).filter(isLive).length)},
    ],
    run: (tx, {id}, {reason}, {version}) => withdrawMatter(tx, deps, id, reason, version),
  })
  form('centreSlip', {
    path: noteWithdrawalPath(':id', ':note'),
    async load(ctx: Ctx) {
      const matter = await openMatter(ctx, deps, 'edit')
      const note = (await notesOf(deps.db, matter.id)).find(({id}) => id === ctx.params.note)
      if (!note) throw notFound()
      return {...matter, note, telling: (await tellingsOf(deps.db, [matter.id])).find(({noteId}) => noteId === note.id)}
    },
    elsewhere: ({id, note}) => (isWithdrawableNote(note.kind) ? null : matterPath(id)),
    fields: {reason: correctionReason},
    page: ({note, telling}, t) => slipPage('withdraw', telling ? 'telling' : 'note', note.words.slice(0, 200), t),
    follows: async (db, {id, telling}, t) => [
      ...(await matterConsequences(deps, db, id, t)),
      {label: t('centreSlip.readers'), value: telling ? String((await withCopies(db, telling.id)).length) : null},
    ],
    run: (tx, {note}, {reason}) => withdrawNote(tx, note, reason),
  })
  form('centreSlip', {
    path: correctionPath(':id', ':telling'),
    async load(ctx: Ctx) {
      const matter = await openMatter(ctx, deps, 'edit')
      const telling = (await tellingsOf(deps.db, [matter.id])).find(({id}) => id === ctx.params.telling)
      if (!telling) throw notFound()
      return {...matter, telling}
    },
    fields: correctionFields,
    adapt: ({receivedOn, telling: {way, what}}) => ({
      // nobody typed the day on which it appeared on the public page
      onDay:
        way === 'page' ? null : {...dayWithin(receivedOn, deps.clock.today()), widget: correctionFields.onDay.widget},
      ...(way !== 'letter' && {letter: null}),
      ...(what !== 'result' && {helped: null}),
    }),
    values: ({telling}) => telling,
    version: ({version}) => version,
    page: ({telling}, t) => slipPage('correct', 'tellingDay', t(`matter.told.${telling.what}`), t),
    follows: (db, {id}, t) => matterConsequences(deps, db, id, t),
    run: (tx, {telling}, input, {version}) => correctTelling(tx, deps, telling, {...input, version}),
  })
}
