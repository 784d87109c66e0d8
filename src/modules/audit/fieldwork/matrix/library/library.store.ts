import {type Ability, buildNameLookup, entity, type Reader} from '#core'
import {buildMatrixLibrary, matrixTemplatePath} from './library.ts'

export const matrixTemplates = entity('matrixTemplate', {
  subject: 'MatrixTemplate',
  event: 'audit.matrix-template',
  name: buildNameLookup('matrixTemplate', ({subject}) => subject),
  page: {
    label: 'matrix.library.one',
    messages: 'matrix',
    href: matrixTemplatePath,
    abilities({allow, units}) {
      allow('read', 'MatrixTemplate', {unitId: {$in: units('governor', 'chief-auditor', 'auditor')}})
      allow('edit', 'MatrixTemplate', {unitId: {$in: units('chief-auditor', 'auditor')}})
    },
  },
  known: ['risk'],
  // The event's type already shows whether the entry was withdrawn or restored.
  unlogged: ['withdrawn'],
})

/**
 * Loads a unit's risk and control library. If `unitId` is null, loads the entries of all units that the user may see.
 */
export const loadMatrixLibrary = async (db: Reader, ability: Ability, unitId: string | null) =>
  buildMatrixLibrary(
    await matrixTemplates
      .all(db, ability)
      .$if(unitId !== null, (query) => query.where('unitId', '=', unitId))
      .orderBy('id')
      .execute(),
  )
