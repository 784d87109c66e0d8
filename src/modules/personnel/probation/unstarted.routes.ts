import {canSome, type Deps} from '#core'
import {forbidden} from '#lib'
import {fullName} from '#thai'
import {field, formGroup, type Routes} from '#web'
import {probationsPath, unstartedProbationsPath} from './probation.ts'
import {answerUnstartedProbations, unstartedProbationAnswers} from './unstarted.actions.ts'
import {listUnstartedProbations, type UnstartedProbation} from './unstarted.store.ts'

const rowsFor = (offered: readonly UnstartedProbation[]) =>
  field.rows({
    keys: offered.map(({line}) => line.id),
    fieldsOf(key) {
      const found = offered.find(({line}) => line.id === key)
      const values = {name: found ? fullName(found.row) : '', day: found?.order.effectiveOn ?? ''}
      const extras = {label: 'newcomer.unstarted.person', values, optional: true} as const
      return {answer: field.radios(unstartedProbationAnswers, 'newcomer.unstarted', extras)}
    },
  })

/** The form that offers HR the files whose appointment order did not start the probation. */
export function unstartedProbationRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {
    messages: 'newcomer',
    above: (_, t) => [{label: t('personnel.probation.many'), href: probationsPath}],
  })('unstarted', {
    path: unstartedProbationsPath,
    load({state: {caller}}) {
      if (!canSome(caller.ability, 'draft', 'Order')) throw forbidden()
      return listUnstartedProbations(deps.db, caller.ability)
    },
    elsewhere: (offered) =>
      offered.length > 0 ? null : {location: probationsPath, flash: {key: 'newcomer.unstarted.none'}},
    fields: {people: rowsFor([])},
    adapt: (offered) => ({people: rowsFor(offered)}),
    run: (tx, _, {people}) => answerUnstartedProbations(tx, people),
  })
}
