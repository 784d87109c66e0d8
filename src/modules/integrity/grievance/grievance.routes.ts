import type {Deps} from '#core'
import {buildAcceptAttribute} from '#lib/file-kinds'
import {filterUploadsByField} from '#services/files'
import {type Fields, field, formGroup, type Routes} from '#web'
import {complaintsPath, docketPath} from '../docket/docket.ts'
import {getInitialAnswers, questionsToFields} from '../step/step-form.ts'
import {fileGrievance, loadGrievanceForm} from './grievance.actions.ts'
import {newGrievancePath} from './grievance.ts'

export function grievanceRoutes(router: Routes, deps: Deps): void {
  const fields: Fields = {}
  formGroup(router, deps, {
    messages: 'grievance',
    keyOf: () => 'grievance',
    load: ({state}) => loadGrievanceForm({db: deps.db, ability: state.caller.ability, today: deps.clock.today()}),
    above: (_, t) => [{label: t('docket.listTitle'), href: complaintsPath}],
  })('new', {
    path: newGrievancePath,
    fields,
    adapt: ({asks}) => ({
      ...questionsToFields(asks, 'grievance.field'),
      files: field.files({accept: buildAcceptAttribute()}),
    }),
    values: ({asks}) => getInitialAnswers(asks),
    page: (_, t) => ({title: t('grievance.new'), verb: t('grievance.file')}),
    run: (tx, _, __, {ctx: {state}}) => fileGrievance(tx, deps, state.body, filterUploadsByField(state.uploads)),
    redirect: ({id, isFree}) => (isFree ? docketPath(id) : '/'),
    flash: ({isFree, hasKeeper}) =>
      isFree ? 'grievance.filed' : hasKeeper ? 'grievance.passedOn' : 'grievance.noReader',
    created: true,
  })
}
