import type {Deps} from '#core'
import {type Ctx, correctionForm, loadEntry, type Routes, withdrawalForm} from '#web'
import {dayWithin} from '../counter/step.ts'
import {below, correctionPage, leadAbout, matterForms} from '../desk/matter-form.ts'
import {linksOf} from '../link/link.store.ts'
import {isLive} from '../link/link.ts'
import {matterConsequences} from '../matter/consequences.ts'
import {notesOf} from '../matter/matter.store.ts'
import {isWithdrawableNote, matterPath, noteWithdrawalPath} from '../matter/matter.ts'
import {openMatter} from '../matter/opened.ts'
import {matterWithdrawal} from './closing.actions.ts'
import {noteWithdrawal, tellingCorrection} from './correction.actions.ts'
import {correctionFields} from './telling.fields.ts'
import {tellingsOf, withCopies} from './telling.store.ts'
import {correctionPath} from './telling.ts'

export function correctionRoutes(router: Routes, deps: Deps): void {
  const form = matterForms(router, deps, 'matter')
  const editable = (ctx: Ctx) => openMatter(ctx, deps, 'edit')
  const loadNote = loadEntry(deps, editable, notesOf, 'note')
  const loadTelling = loadEntry(deps, editable, (db, id) => tellingsOf(db, [id]), 'telling')
  form('mistake', {
    path: below(':id', 'mistake'),
    load: (ctx) => openMatter(ctx, deps, 'settle'),
    ...withdrawalForm(deps, matterWithdrawal),
    page: (matter, t) => ({...leadAbout('mistake')(matter, t), grave: true}),
    follows: async (db, {id}, t) => [
      {label: t('centreCorrection.openLetters'), value: String((await linksOf(db, id)).filter(isLive).length)},
    ],
  })
  form('centreCorrection', {
    path: noteWithdrawalPath(':id', ':note'),
    async load(ctx: Ctx) {
      const matter = await loadNote(ctx)
      const tellings = await tellingsOf(deps.db, [matter.id])
      return {...matter, telling: tellings.find(({noteId}) => noteId === matter.entry.id)}
    },
    ...withdrawalForm(deps, noteWithdrawal),
    elsewhere: ({id, entry}) => (isWithdrawableNote(entry.kind) ? null : matterPath(id)),
    page: ({entry, telling}, t) =>
      correctionPage('withdraw', telling ? 'telling' : 'note', entry.words.slice(0, 200), t),
    follows: async (db, {id, telling}, t) => [
      ...(await matterConsequences(deps, db, id, t)),
      {label: t('centreCorrection.readers'), value: telling ? String((await withCopies(db, telling.id)).length) : null},
    ],
  })
  form('centreCorrection', {
    path: correctionPath(':id', ':telling'),
    load: loadTelling,
    ...correctionForm(deps, tellingCorrection),
    fields: correctionFields,
    adapt: ({receivedOn, entry: {way, what}}) => ({
      // nobody typed the day on which it appeared on the public page
      onDay:
        way === 'page' ? null : {...dayWithin(receivedOn, deps.clock.today()), widget: correctionFields.onDay.widget},
      ...(way !== 'letter' && {letter: null}),
      ...(what !== 'result' && {helped: null}),
    }),
    page: ({entry}, t) => correctionPage('correct', 'tellingDay', t(`matter.told.${entry.what}`), t),
    follows: (db, {id}, t) => matterConsequences(deps, db, id, t),
  })
}
