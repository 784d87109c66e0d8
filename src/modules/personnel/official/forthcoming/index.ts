// Changes recorded for a future day, and the end of an official's duties on leaving, suspension or transfer.
export {endRolesOnOfficialEvents} from './duty.actions.ts'
export {
  applyDueChangesNightly,
  applyDueOfficialChanges,
  buildCurrentOfficialRow,
  withdrawForthcomingChange,
} from './forthcoming.actions.ts'
export {lostRolesPanel, lostRoleTasks, restoreRoles} from './lost-roles.ts'
