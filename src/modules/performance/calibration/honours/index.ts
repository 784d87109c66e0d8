// Publishes the names of the officials with the highest grades of a round.

export {publishTopRatedOfficials} from './honours.actions.ts'
export {honoursAnnouncementTemplate} from './honours.paper.ts'
export {honoursRoutes} from './honours.routes.ts'
