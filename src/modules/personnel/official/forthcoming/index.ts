export {endDutiesOfChanged} from './duty.actions.ts'
export {takeEffect, takeEffectNightly, withdraw} from './forthcoming.actions.ts'
