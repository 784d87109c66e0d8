// Changes recorded for a future day, and the end of an official's duties on leaving, suspension or transfer.
export {endDutiesOfChanged} from './duty.actions.ts'
export {rowOn, takeEffect, takeEffectNightly, withdraw} from './forthcoming.actions.ts'
export {lostRolesPanel, lostRoleTasks, restoreRoles} from './lost-roles.ts'
