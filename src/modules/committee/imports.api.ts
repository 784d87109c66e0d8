// The tables of a committee that programs can import.
import type {Operation} from '#services/api'
import {importOperation} from '#services/imports'
import {committeePath} from './committee/committee.ts'
import {resolutionImportPath} from './from-paper/resolution-import.ts'

export const importOperations: Operation[] = [
  importOperation({path: `${committeePath(':id')}/members/import`, summary: 'Import the members of a committee'}),
  importOperation({path: resolutionImportPath(':id'), summary: 'Import the earlier resolutions of a committee'}),
]
