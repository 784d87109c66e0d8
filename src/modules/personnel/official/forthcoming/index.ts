// Changes recorded for a future day, and the end of an official's duties on leaving, suspension or transfer.
export {endRolesOnOfficialEvents} from './duty.actions.ts'
export {
  applyDueChangesNightly,
  applyDueOfficialChanges,
  buildCurrentOfficialRow,
  withdrawFutureDatedChange,
} from './forthcoming.actions.ts'
export {restoreRolesAfterCorrection, wronglyRevokedRolesPanel, wronglyRevokedRoleTasks} from './lost-roles.ts'
