// Defines how the personnel register's records appear in the audit trail. A user who may read an official may read that
// official's events, but only the fields visible on the official's page.

import {can, canSome, type RecordKind} from '#core'
import {fileDocumentsPermissionField} from './abilities.ts'
import {officialNameParts} from './entry/name-history.ts'
import {loadFormerOfficialNames, loadLatestNameChangeDates} from './official/moment/moment.names.ts'
import {formatPositionName, officialFileViewSubject, officialPath} from './official/official.ts'
import {loadOfficialNames, visibleOfficialIds} from './official/official-records.store.ts'
import {officialsByIds} from './order/order.store.ts'
import {loadUnitHeadTitle} from './position/position.store.ts'
import {loadUnitRenameDates, selectVisibleUnitIds, unitNames} from './unit/unit.store.ts'
import {unitsPath} from './unit/unit.ts'
import {loadUnitLetterheads} from './unit/unit-directory.ts'
import {loadFormerUnitNames} from './unit/unit-name.store.ts'

/** The audit trail's record type for units. Anyone who may read a unit may read its events. */
export const unitRecord: RecordKind = {
  label: 'personnel.unit.record',
  table: 'unit',
  readable: (db, ability) => (canSome(ability, 'read', 'Unit') ? selectVisibleUnitIds(db, ability) : null),
  href: (id) => `${unitsPath}/${id}`,
  names: unitNames,
  letterheads: loadUnitLetterheads,
  headTitle: loadUnitHeadTitle,
  formerNames: loadFormerUnitNames,
  namedSince: loadUnitRenameDates,
}

/** Maps field names in audit trail events to the corresponding fields of an official, where the names differ. */
const fieldAliases: Readonly<Record<string, string>> = {
  postingSince: 'positionSince',
  salarySince: 'salary',
  statusSince: 'status',
}

/** Names in the history need the permission for former names, because the official may have been renamed since. */
const eventFieldAliases: Readonly<Record<string, string>> = {
  ...fieldAliases,
  ...Object.fromEntries(officialNameParts.map((part) => [part, 'formerNames'])),
}

/**
 * The restricted fields that every official has. Status, probation, absence and discipline are left out, because their
 * change can reveal a case.
 */
const ordinaryFields =
  /^(title|firstName|surname|sex|birthDate|nationalId|enteredOn|retiresOn|position(Number|Type|Level|Since)|salary|education|phone|email)$/

const official: RecordKind = {
  label: 'official.record',
  readable: (db, ability, field) =>
    canSome(ability, 'read', 'Official') ? visibleOfficialIds(db, ability, field) : null,
  href: officialPath,
  fields:
    (ability, {subjectId, unitId, type}) =>
    (field) =>
      can(
        ability,
        'read',
        'Official',
        {id: subjectId, unitId},
        (type ? eventFieldAliases : fieldAliases)[field] ?? field,
      ),
  // An order's changes are not named, because a secret order can cut a salary.
  namesWithheldField: (type, field) =>
    /\.(corrected|imported|import-reversed)$/.test(type) && ordinaryFields.test(field),
  names: loadOfficialNames,
  async posting(db, id) {
    const row = (await officialsByIds(db, [id])).get(id)
    return row && {post: formatPositionName(row), unitId: row.unitId}
  },
  formerNames: loadFormerOfficialNames,
  namedSince: loadLatestNameChangeDates,
}

/**
 * The record type for documents attached to a personnel file. A document could reveal any detail of the file, so only
 * users who may read the whole file may open one. Every access is logged.
 */
const documents: RecordKind = {
  label: 'official.document.record',
  readable: (db, ability) =>
    canSome(ability, 'read', 'Official') ? visibleOfficialIds(db, ability, fileDocumentsPermissionField) : null,
  href: officialPath,
  names: loadOfficialNames,
  confidential: true,
}

/**
 * The log of who viewed an official's personnel file. It can be read by that official and by users who may read the
 * whole file.
 */
const file: RecordKind = {
  label: 'official.file.record',
  readable: documents.readable,
  href: officialPath,
  names: loadOfficialNames,
}

export const personnelRecordKinds: Record<string, RecordKind> = {
  Official: {...official, table: 'official'},
  OfficialDocument: documents,
  [officialFileViewSubject]: file,
}
