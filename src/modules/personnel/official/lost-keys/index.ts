export {adoptNewKeys} from './lost-keys.actions.ts'
