/** The environment variables that the build reads. */
import { defineEnvVars } from '@sveltejs/kit/env';

export const variables = defineEnvVars({
  // The page's address, for the picture that chats show beside a link: see app.html.
  PUBLIC_SYNOD_URL: { public: true, static: true, schema: (url) => url ?? '' },
});
