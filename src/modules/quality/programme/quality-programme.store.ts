// Queries for the quality programme facts that the compliance rules check. Each query covers many units.
import {type Ability, type Reader, visible} from '#core'
import type {Day} from '#thai'

/** Audit units that are open, ordered by id. */
export const listQualityProgrammeUnits = (db: Reader) =>
  db
    .selectFrom('unit')
    .select(['id', 'name', 'openedOn'])
    .where('kind', '=', 'audit-unit')
    .where('closedOn', 'is', null)
    .orderBy('id')
    .execute()

/** Lists these units' assessments that were completed on or before a date, earliest first. */
export const listAssessmentsCompletedByDate = async (db: Reader, unitIds: readonly string[], day: Day) =>
  unitIds.length === 0
    ? []
    : db
        .selectFrom('qualityAssessment')
        .select(['id', 'unitId', 'kind', 'form', 'completedOn', 'reportedOn'])
        .where('unitId', 'in', unitIds)
        .where('completedOn', '<=', day)
        .orderBy('completedOn')
        .orderBy('id')
        .execute()

/**
 * Builds a subquery for the IDs of the quality assurance programmes that the user may read. Each audit unit has one
 * programme, which shares the unit's ID.
 */
export const visibleProgrammeIds = (db: Reader, ability: Ability) =>
  db
    .selectFrom(
      db
        .selectFrom('unit')
        .select(['unit.id', 'unit.id as unitId'])
        .where('unit.kind', '=', 'audit-unit')
        .as('programme'),
    )
    .select('programme.id')
    .where(visible(ability, 'read', 'QualityProgramme', 'programme'))
