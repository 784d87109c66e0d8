// Single sign-on through an OpenID Connect provider. The client library is loaded on first use.
import {canSome, getActiveIdentityProvider, type Module} from '#core'
import {formRoute} from '#web'
import {unlinkIdentitiesOnOwnerChange, unlinkUnverifiedSignOnOfRoleHolders} from './sign-on.actions.ts'

const routes = () => import('./sign-on.routes.ts')
const ownLink = () => import('./own-link.routes.ts')

export const signOn: Module = {
  name: 'sign-on',
  publicRoutes(router, deps) {
    router.get('/sign-on', async (ctx) => (await routes()).startSignOn(ctx, deps))
    router.get('/sign-on/return', async (ctx) => (await routes()).handleSignOnCallback(ctx, deps))
    formRoute(router, {
      path: '/sign-on/proof',
      show: async (ctx, formState) => (await routes()).showSignOnPasswordForm(ctx, deps, formState),
      submit: async (ctx) => (await routes()).submitSignOnPassword(ctx, deps),
    })
  },
  pages: {
    under: ['sign-on', 'account'],
    async read() {
      const [{signOnConnectionTestRoutes}, {linkedIdentityRoutes}] = await Promise.all([
        import('./trial.routes.ts'),
        ownLink(),
      ])
      return (router, deps) => {
        signOnConnectionTestRoutes(router, deps)
        linkedIdentityRoutes(router, deps)
      }
    },
  },
  nav: [
    {
      label: 'signOn.title',
      href: '/sign-on/provider',
      group: 'office',
      order: 10,
      shows: (ability, _, {config}) => config.provider !== null && canSome(ability, 'change', 'Setting'),
    },
  ],
  async panels(deps, {actor}, {subject, id}, lang) {
    const provider = getActiveIdentityProvider(deps.config)
    if (!provider || subject !== 'Account' || id !== actor.accountId) return []
    return [await (await ownLink()).linkedIdentityCard(deps, provider, id, lang)]
  },
  listeners: [
    {hears: ['Account'], listen: unlinkIdentitiesOnOwnerChange},
    // This listener runs even if no provider is configured, because a console command may run without the server's
    // environment variables.
    {hears: ['RoleGrant', 'Mandate'], listen: unlinkUnverifiedSignOnOfRoleHolders},
  ],
}
