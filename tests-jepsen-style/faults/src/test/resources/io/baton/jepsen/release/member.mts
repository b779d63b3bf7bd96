import { type Grant, whileActive } from "baton-client";

await whileActive(async ({ epoch, signal }: Grant) => {
  console.log(`active under epoch ${epoch.toFixed()}`);
  await new Promise((resolve) => signal.addEventListener("abort", resolve));
});
