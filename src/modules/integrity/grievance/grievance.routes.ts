import type {Deps} from '#core'
import {acceptedFiles} from '#lib/file-kinds'
import {uploadsOf} from '#services/files'
import {type Fields, field, formGroup, type Routes} from '#web'
import {complaintsPath, docketPath} from '../docket/docket.ts'
import {fieldsOf, firstOf} from '../step/step-form.ts'
import {fileGrievance, grievanceForm} from './grievance.actions.ts'
import {newGrievancePath} from './grievance.ts'

export function grievanceRoutes(router: Routes, deps: Deps): void {
  const fields: Fields = {}
  formGroup(router, deps, {
    messages: 'grievance',
    keyOf: () => 'grievance',
    load: ({state}) => grievanceForm({db: deps.db, ability: state.caller.ability, today: deps.clock.today()}),
    above: (_, t) => [{label: t('docket.complaints'), href: complaintsPath}],
  })('new', {
    path: newGrievancePath,
    fields,
    adapt: ({asks}) => ({
      ...fieldsOf(asks, 'grievance.field'),
      files: field.files({accept: acceptedFiles()}),
    }),
    values: ({asks}) => firstOf(asks),
    page: (_, t) => ({title: t('grievance.new'), verb: t('grievance.file')}),
    run: (tx, _, __, {ctx: {state}}) => fileGrievance(tx, deps, state.body, uploadsOf(state.uploads)),
    redirect: ({id, isFree}) => (isFree ? docketPath(id) : '/'),
    flash: ({isFree, hasKeeper}) =>
      isFree ? 'grievance.filed' : hasKeeper ? 'grievance.passedOn' : 'grievance.noReader',
    created: true,
  })
}
